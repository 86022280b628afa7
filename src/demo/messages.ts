/** The messages between the demo's two processes, outside and inside the namespaces, over Node.js's IPC channel. */
import type { DemoScene, StoryRequest, WebRequest } from '../protocol/demo.ts';
import type { Answer, Button } from './playground/controls.ts';

export type ToInside = StoryRequest | WebRequest | { readonly kind: 'press'; readonly button: string };

export type FromInside =
  /** The process listens for its request. */
  | { readonly kind: 'waiting' }
  | { readonly kind: 'scenes'; readonly scenes: readonly DemoScene[] }
  /** The machines are up. These are the directories of node1 and node2 in the lab's mount namespace. */
  | { readonly kind: 'booted'; readonly directories: readonly [string, string] }
  | { readonly kind: 'serving' }
  | { readonly kind: 'buttons'; readonly buttons: readonly Button[] }
  | { readonly kind: 'answer'; readonly answer: Answer }
  /** The reply to the oldest open press, with the reason if it failed. */
  | { readonly kind: 'pressed'; readonly reason?: string }
  | { readonly kind: 'failed'; readonly reason: string };
