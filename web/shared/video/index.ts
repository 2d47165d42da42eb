/** A page's connection to a video room, for any media engine. See connection.ts for the API and sources.ts for video sources. */
export { joinRoom } from './join.ts'
