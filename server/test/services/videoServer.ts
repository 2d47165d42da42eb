/**
 * A video-only web process for tests to kill: `videoServer.ts <app's data folder>`. It sends its URL to the
 * parent, then replies to each message with the id of its own child process.
 */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { pino } from 'pino'
import { readSecrets } from '#platform'
import { Video } from '#video'

const dataDir = process.argv[2] ?? ''
const secrets = readSecrets(undefined, dataDir)
const video = new Video({ folder: join(dataDir, 'video'), sign: (text) => secrets.passing('video', text), log: pino({ level: 'error' }) })
const server = createServer()
video.serve(server, () => false)
server.listen(0, '127.0.0.1', () => process.send?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}`))
process.on('message', () => process.send?.(video.pid ?? 0))
process.on('disconnect', () => process.exit())
