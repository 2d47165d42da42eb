/** Sends RFC 5424 messages over UDP (RFC 5426), or over TCP or TLS with a length before each (RFC 6587, RFC 5425). */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect, isIP, isIPv6 } from 'node:net'
import { hostname } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect as connectTls } from 'node:tls'
import type { SyslogSettings } from '../runtime/config.ts'

/** Facility local0, severity informational. */
const priority = 16 * 8 + 6
const timeoutMilliseconds = 3000
/** With TLS 1.3, a missing client certificate is refused only after the handshake. */
const refusalMilliseconds = 200
/** UDP has no flow control, and a receiver's default buffer holds fewer than 200 messages. This is about 3,000 a second. */
const burst = { datagrams: 32, pauseMilliseconds: 10 }
/** Send at most this many lines in one call, so that it ends in time and a retry repeats little. */
export const syslogBatchLines = 500
const host = hostname().replaceAll(/[^!-~]/g, '') || '-'

export interface LogLine {
  /** RFC 3339. */
  time: string
  text: string
}

async function sendDatagrams(settings: SyslogSettings, messages: readonly string[], signal: AbortSignal): Promise<void> {
  let failure: Error | undefined
  const onResult = (error: Error | null): void => void (failure ??= error ?? undefined)
  const socket = createSocket(isIPv6(settings.host) ? 'udp6' : 'udp4').on('error', onResult)
  try {
    socket.connect(settings.port, settings.host)
    await once(socket, 'connect', { signal })
    for (let start = 0; start < messages.length; start += burst.datagrams) {
      for (const message of messages.slice(start, start + burst.datagrams)) socket.send(message, onResult)
      // The pause is also the time in which a closed port is reported.
      await sleep(burst.pauseMilliseconds)
      if (failure !== undefined) throw failure
    }
  } finally {
    socket.close()
  }
}

async function sendStream(
  { protocol, ca, ...address }: SyslogSettings,
  messages: readonly string[],
  signal: AbortSignal,
  mustConfirm: boolean,
): Promise<void> {
  const serverName = isIP(address.host) === 0 ? { servername: address.host } : {}
  const socket = protocol === 'tls' ? connectTls({ ...address, ...serverName, ca }) : connect(address)
  try {
    await once(socket, protocol === 'tls' ? 'secureConnect' : 'connect', { signal })
    const closed = once(socket.resume(), 'close', { signal })
    socket.write(messages.map((message) => `${Buffer.byteLength(message)} ${message}`).join(''))
    // Syslog has no acknowledgement. A receiver closes first if it refuses the sender, and after the sender if it has read everything.
    if (mustConfirm && (await Promise.race([closed, sleep(refusalMilliseconds)])) !== undefined)
      throw new Error('对方关闭了连接 / the receiver closed the connection')
    socket.end()
    await closed.catch((error: unknown) => {
      if (mustConfirm || !signal.aborted || !socket.writableFinished) throw error
    })
  } finally {
    socket.destroy()
  }
}

/**
 * Sends one batch on its own connection. Access lines count as sent once the system has taken them, or a receiver that never closes its side
 * would get the same batch every two seconds.
 * @param kind the messages' MSGID
 * @throws Error if the receiver refuses it, is not trusted, or takes over three seconds; some lines may have arrived
 */
export function sendToSyslog(
  settings: SyslogSettings,
  lines: readonly LogLine[],
  kind: 'access' | 'audit' | 'test' = 'access',
): Promise<void> {
  const messages = lines.map(({ time, text }) => `<${priority}>1 ${time} ${host} yigongli ${process.pid} ${kind} - ${text}`)
  const signal = AbortSignal.timeout(timeoutMilliseconds)
  return settings.protocol === 'udp' ? sendDatagrams(settings, messages, signal) : sendStream(settings, messages, signal, kind !== 'access')
}
