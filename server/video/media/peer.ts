/** One connection with a page. ICE, DTLS and SRTP are libdatachannel's; what is said in RTCP is ours. */
import { type Audio, PeerConnection, type Track, type Video } from 'node-datachannel'
import { withAddress } from './sdp.ts'

export interface Place {
  port: number
  address: string | undefined
}

export class Peer {
  readonly #connection: PeerConnection
  readonly #address: string | undefined
  readonly #gathered: Promise<void>
  /** Held, or the collector would close them. */
  readonly #tracks: Track[] = []

  constructor({ port, address }: Place, onState: (state: 'connected' | 'failed') => void) {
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

  /** @returns sends a packet, which is copied; false while it cannot */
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
    // The library takes a description for a closed connection without a word, and ends the whole process at the next step.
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
