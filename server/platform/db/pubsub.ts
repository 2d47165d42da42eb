/** Publish/subscribe between the app's processes over PostgreSQL LISTEN/NOTIFY. Only a listening process holds a connection. */
import type pg from 'pg'
import type { Intercom } from '#video'
import { openPool } from './database.ts'

export function openIntercom(url: string, channel: 'video'): Intercom & { close(): Promise<void> } {
  // A separate pool, because the publisher may be holding the last connection of its own pool.
  const pool = openPool(url, 'app', 2)
  let listening: Promise<() => void> | undefined

  async function begin(hear: (text: string) => void): Promise<() => void> {
    const client = await pool.connect()
    let isHeld = true
    const end = () => {
      if (!isHeld) return
      isHeld = false
      listening = undefined
      client.release(true)
    }
    client.on('notification', ({ payload }: pg.Notification) => hear(payload ?? '')).on('error', end)
    await client.query(`listen ${channel}`).catch((error: unknown) => {
      end()
      throw error
    })
    return end
  }

  return {
    async say(text) {
      const client = await pool.connect()
      await client.query('select pg_notify($1, $2)', [channel, text]).finally(() => client.release())
    },
    async listen(hear) {
      listening ??= begin(hear)
      await listening.catch((error: unknown) => {
        listening = undefined
        throw error
      })
    },
    async close() {
      const end = await listening?.catch(() => undefined)
      end?.()
      await pool.end()
    },
  }
}
