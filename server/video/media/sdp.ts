/** Minimal parsing and editing of SDP (RFC 8866). */

/**
 * Removes ICE candidates. The server only answers clients that have the ICE password, and never contacts an address that a client supplies.
 */
export const withoutCandidates = (sdp: string): string =>
  sdp
    .split(/(?<=\n)/)
    .filter((line) => !/candidate/i.test(line))
    .join('')

/**
 * Enables NACK, FEC and DTX for Opus. Browsers retransmit audio only if the SDP says so; otherwise 20 % packet loss drops a fifth of it.
 * DTX skips silence, so thirty listeners use little bandwidth.
 */
export function withResilientAudio(sdp: string): string {
  return sdp
    .split(/^(?=m=)/m)
    .map((section) => {
      const type = payloadTypeOf(section, 'opus')
      if (type === undefined) return section
      return section
        .replaceAll(new RegExp(`^a=(fmtp:${type} .*|rtcp-fb:${type} nack)\r?\n`, 'gm'), '')
        .replace(/^a=rtpmap:\d+ opus.*\r?\n/im, `$&a=rtcp-fb:${type} nack\r\na=fmtp:${type} minptime=10;useinbandfec=1;usedtx=1\r\n`)
    })
    .join('')
}

/** Accepts only dynamic payload types (96–127). Other values crash the native library. */
function payloadTypeOf(section: string, codec: 'opus' | 'VP8'): number | undefined {
  const found = new RegExp(`^a=rtpmap:(9[6-9]|1[01]\\d|12[0-7]) ${codec}/`, 'im').exec(section)
  return found === null ? undefined : Number(found[1])
}

/**
 * Parses the three media sections of a client's offer.
 * @throws Error if it has any other layout
 */
export function sectionsOfOffer(sdp: string): { mid: string; type: number; text: string }[] {
  const sections = sdp.split(/^(?=m=)/m).slice(1)
  if (sections.length !== 3) throw new Error('an offer must have one audio and two video sections')
  return sections.map((text, i) => {
    const type = text.startsWith(i === 0 ? 'm=audio' : 'm=video') ? payloadTypeOf(text, i === 0 ? 'opus' : 'VP8') : undefined
    if (type === undefined || /^a=mid:(\w+)/m.exec(text)?.[1] !== String(i))
      throw new Error('an offer must have Opus, VP8 and VP8 as mids 0, 1 and 2')
    return { mid: String(i), type, text }
  })
}

/** Adds a candidate with this address and the first candidate's port. */
export const withAddress = (sdp: string, address: string | undefined): string =>
  address === undefined
    ? sdp
    : sdp.replace(/^a=candidate:\S+ 1 UDP \d+ \S+ (\d+) typ host.*\r?\n/im, `$&a=candidate:99 1 UDP 2130706431 ${address} $1 typ host\r\n`)
