/** One WebRTC connection to a client. libdatachannel handles ICE, DTLS and SRTP; our code handles RTCP. */
import { type Audio, PeerConnection, type Track, type Video } from 'node-datachannel'
import { withAddress } from './sdp.ts'

export interface UdpEndpoint {
  port: number
  address: string | undefined
}

export class Peer {
  readonly #connection: PeerConnection
  readonly #address: string | undefined
  readonly #gathered: Promise<void>
  /** Referenced here so that garbage collection does not close them. */
  readonly #tracks: Track[] = []

  constructor({ port, address }: UdpEndpoint, onState: (state: 'connected' | 'failed') => void) {
    this.#address = address
    this.#connection = new PeerConnection('seat', {
      iceServers: [],
      disableAutoNegotiation: true,
      enableIceUdpMux: true,
      portRangeBegin: port,
      portRangeEnd: port,
    })
    this.#connection.onStateChange((state) => {
      if (state === 'connected') onState(state)
      if (['disconnected', 'failed', 'closed'].includes(state)) onState('failed')
    })
    this.#gathered = new Promise((done) => this.#connection.onGatheringStateChange((state) => state === 'complete' && done()))
  }

  /** Adds a track. @returns a function that sends a copy of a packet, and returns false while the track is not open */
  add(media: Audio | Video, onPacket: (packet: Buffer) => void): (packet: Buffer) => boolean {
    const track = this.#connection.addTrack(media)
    this.#tracks.push(track)
    track.onMessage(onPacket)
    let isOpen = false
    return (packet) => {
      isOpen ||= track.isOpen()
      try {
        return isOpen && track.sendMessageBinary(packet)
      } catch {
        return (isOpen = false)
      }
    }
  }

  take(sdp: string, type: 'offer' | 'answer'): void {
    this.#connection.setRemoteDescription(sdp, type)
  }

  async describe(type: 'offer' | 'answer'): Promise<string> {
    // On a closed connection the library silently accepts a description, and then crashes the process.
    if (this.#connection.signalingState() !== (type === 'offer' ? 'stable' : 'have-remote-offer')) throw new Error('the connection ended')
    this.#connection.setLocalDescription(type)
    await this.#gathered
    return withAddress(this.#connection.localDescription()?.sdp ?? '', this.#address)
  }

  close(): void {
    for (const track of this.#tracks) track.close()
    this.#connection.close()
  }
}
