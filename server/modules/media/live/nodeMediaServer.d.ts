/** The parts of node-media-server that `rtmp.ts` uses. The package has no type declarations. */
declare module 'node-media-server/src/protocol/rtmp.js' {
  export default class Rtmp {
    parserPacket: { header: { length: number } }
    streamId: number
    streamName: string
    onOutputCallback: (bytes: Buffer) => void
    onPacketCallback: (packet: object) => void
    /** Parses received bytes and calls the callbacks. It throws on malformed input. */
    parserData(bytes: Buffer): void
    packetAlloc(): void
    respondPublish(): void
    respondPlay(): void
    sendStatusMessage(streamId: number, level: 'status' | 'error', code: string, description: string): void
  }
}

declare module 'node-media-server/src/protocol/flv.js' {
  const Flv: { createHeader(hasAudio: boolean, hasVideo: boolean): Buffer; createMessage(packet: object): Buffer }
  export default Flv
}

declare module 'node-media-server/src/core/logger.js' {
  const logger: { log(): void }
  export default logger
}
