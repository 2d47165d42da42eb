/** The built-in SFU (selective forwarding unit). It forwards packets without decoding them. */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { Down } from './downlink.ts'
import type { Forwarding, MediaSettings, Report } from './orders.ts'
import { Peer } from './peer.ts'
import { Up } from './uplink.ts'

const tickMilliseconds = 20
/** A sender counts as active this long after its last packet. Even silence sends one every 400 ms. */
const flowingMilliseconds = 1500

/**
 * @param port 0 for any free port
 * @throws Error if the port is in use
 */
async function freePort(port: number): Promise<number> {
  const probe = createSocket('udp4').bind(port)
  await once(probe, 'listening')
  const found = probe.address().port
  await new Promise<void>((done) => probe.close(done))
  return found
}

export async function openForwarder(settings: MediaSettings, report: (what: Report) => void): Promise<Forwarding> {
  const place = { port: await freePort(settings.port ?? 0), address: settings.address }
  const ups = new Map<string, Up>()
  const downs = new Map<string, Down>()
  const untap = new Map<string, () => void>()
  const failed = (seat: string) => report({ said: 'failed', seat, why: 'the connection ended' })

  let ticks = 0
  setInterval(() => {
    const now = performance.now()
    ticks += 1
    for (const up of ups.values()) {
      if (ticks % 5 === 0) up.reportArrivals()
      for (const stream of Object.values(up.streams)) {
        stream.mend(now)
        if (ticks % 50 === 0) stream.report(now)
      }
    }
  }, tickMilliseconds)

  return {
    async publish(seat, _room, offer) {
      const peer = new Peer(place, (state) => (state === 'connected' ? report({ said: 'live', seat }) : failed(seat)))
      try {
        ups.set(seat, new Up(peer, offer))
      } catch (error) {
        peer.close()
        throw error
      }
      report({ said: 'answer', seat, sdp: await peer.describe('answer') })
    },
    receive(seat, _room, wanted) {
      const down =
        downs.get(seat) ??
        new Down(new Peer(place, (state) => state === 'failed' && failed(seat)), (what) => report({ said: 'down', seat, ...what }))
      downs.set(seat, down)
      return down.want(
        wanted.flatMap(({ seat: from, picture }) => {
          const streams = ups.get(from)?.streams
          return streams === undefined ? [] : { seat: from, sound: streams.sound, picture: picture === null ? undefined : streams[picture] }
        }),
      )
    },
    answer: async (seat, sdp) => downs.get(seat)?.answer(sdp),
    async tap(seat, take) {
      untap.get(seat)?.()
      untap.delete(seat)
      const streams = ups.get(seat)?.streams
      if (take === undefined || streams === undefined) return
      const stops = (['sound', 'large'] as const).map((kind) => {
        const taker = {
          take({ bytes, index, time }: { bytes: Buffer; index: number; time: number }) {
            // Restore the original header, which another consumer may have overwritten.
            bytes.writeUInt16BE(index & 0xffff, 2)
            bytes.writeUInt32BE(time, 4)
            take(kind, bytes)
          },
        }
        streams[kind].takers.add(taker)
        return () => streams[kind].takers.delete(taker)
      })
      untap.set(seat, () => stops.forEach((stop) => stop()))
    },
    askKeyFrame: (seat) => ups.get(seat)?.streams.large.askKeyFrame(),
    async leave(seat) {
      ups.get(seat)?.peer.close()
      downs.get(seat)?.close()
      for (const held of [ups, downs, untap]) held.delete(seat)
    },
    flowing: () => [...ups].filter(([, up]) => performance.now() - up.heardAt < flowingMilliseconds).map(([seat]) => seat),
  }
}
