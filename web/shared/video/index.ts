/** A page's connection to a video room, whichever engine serves it. */
export type { Connection, JoinOptions, Person, Source, View } from './connection.ts'
export { joinRoom } from './join.ts'
export { camera, canShareScreen, drawing, sharedScreen } from './sources.ts'
