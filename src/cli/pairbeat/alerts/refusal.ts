/** The error for an alert that a mail server or webhook has refused for good. After any other error it is sent again. */
export class Refusal extends Error {}
