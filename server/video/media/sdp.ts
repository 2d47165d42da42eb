/** The little that is read and changed in session descriptions (RFC 8866). */

/** The server is the one that can be reached: it answers whoever calls with the right password, and calls no address that a page names. */
export const withoutCandidates = (sdp: string): string =>
  sdp
    .split(/(?<=\n)/)
    .filter((line) => !/candidate/i.test(line))
    .join('')

/**
 * Lost sound is asked for again, which browsers do only when told: without it a fifth is gone at 20 % loss. Silence is not sent, so that thirty who
 * listen cost little.
 */
export function withSturdySound(sdp: string): string {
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

/** Only a number that can be one: the native library ends the process over others. */
function payloadTypeOf(section: string, codec: 'opus' | 'VP8'): number | undefined {
  const found = new RegExp(`^a=rtpmap:(9[6-9]|1[01]\\d|12[0-7]) ${codec}/`, 'im').exec(section)
  return found === null ? undefined : Number(found[1])
}

/** The three sections of what a page offers. @throws Error when it offers anything else */
export function sectionsOfOffer(sdp: string): { mid: string; type: number; text: string }[] {
  const sections = sdp.split(/^(?=m=)/m).slice(1)
  if (sections.length !== 3) throw new Error('an offer has sound and two pictures')
  return sections.map((text, i) => {
    const type = text.startsWith(i === 0 ? 'm=audio' : 'm=video') ? payloadTypeOf(text, i === 0 ? 'opus' : 'VP8') : undefined
    if (type === undefined || /^a=mid:(\w+)/m.exec(text)?.[1] !== String(i)) throw new Error('an offer has Opus, VP8 and VP8 as 0, 1 and 2')
    return { mid: String(i), type, text }
  })
}

/** Names one more address at which the first candidate is reached. */
export const withAddress = (sdp: string, address: string | undefined): string =>
  address === undefined
    ? sdp
    : sdp.replace(/^a=candidate:\S+ 1 UDP \d+ \S+ (\d+) typ host.*\r?\n/im, `$&a=candidate:99 1 UDP 2130706431 ${address} $1 typ host\r\n`)
