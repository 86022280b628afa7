/**
 * Makes text from the peer, an agent or a file safe to print on a terminal or in a log. Each run of control and format
 * characters becomes one space, so the text cannot move the cursor, reverse the writing direction, retitle the window
 * or start a new line.
 */
export function plainText(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ');
}
