/** A page's connection to a video room, whichever engine serves it. What it offers: connection.ts; what can be shown: sources.ts. */
export { joinRoom } from './join.ts'
