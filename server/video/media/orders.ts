/** What the web process and the media process say to each other. A seat is one stay of one person; nothing here knows who that is. */

export interface MediaSettings {
  /** The one UDP port of the built-in engine; undefined: any that is free. */
  port?: number | undefined
  /** The address at which pages reach this machine, when it is none of its own (NAT). */
  address?: string | undefined
  /** Janus does the forwarding. */
  janus?: { url: string; secret: string } | undefined
}

/** What goes up from a page, in the order of its offer. */
export const kinds = ['sound', 'large', 'small'] as const
export type Kind = (typeof kinds)[number]

/** The sound of a seat, and one of its pictures. */
export interface Wanted {
  seat: string
  picture: 'large' | 'small' | null
}

export type Order = { seat: string } & (
  | { do: 'publish'; room: string; sdp: string }
  | { do: 'receive'; room: string; wanted: Wanted[] }
  | { do: 'answer'; sdp: string }
  | { do: 'record'; path: string }
  | { do: 'endRecord'; path: string }
  | { do: 'leave' }
)

export type Report =
  | { said: 'answer'; seat: string; sdp: string }
  /** What the seat sends can be received from now on. */
  | { said: 'live'; seat: string }
  /** @param mids the seat that comes down under each */
  | { said: 'down'; seat: string; sdp?: string; mids: Record<string, string> }
  | { said: 'failed'; seat: string; why: string }
  | { said: 'written'; path: string }
  /** Twice a second, and so a sign of life: the seats from which packets come. */
  | { said: 'flowing'; seats: string[] }

/** The part of an engine that touches packets: the built-in forwarder, or Janus. Whatever throws or rejects fails that seat alone. */
export interface Forwarding {
  publish(seat: string, room: string, offer: string): Promise<void>
  /** Replaces what comes down to a seat. */
  receive(seat: string, room: string, wanted: Wanted[]): Promise<void>
  answer(seat: string, sdp: string): Promise<void>
  /** Hands over each RTP packet of sound and large picture as well, only for the time of the call; undefined: no more. */
  tap(seat: string, take: ((kind: 'sound' | 'large', packet: Buffer) => void) | undefined): Promise<void>
  askKeyFrame(seat: string): void
  leave(seat: string): Promise<void>
  flowing(): string[]
}
