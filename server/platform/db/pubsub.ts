/** Publish/subscribe between the app's processes over PostgreSQL LISTEN/NOTIFY. Only a listening process holds a connection. */
import type pg from 'pg'
import { openPool } from './database.ts'

export interface PubSub {
  /** @param text under 8,000 bytes */
  say(text: string): Promise<void>
  /**
   * Starts listening, unless already connected. Call it again to reconnect; messages sent in between are lost.
   * @returns whether this call made a new connection
   */
  listen(onMessage: (text: string) => void): Promise<boolean>
  close(): Promise<void>
}

export function openPubSub(url: string, channel: 'video' | 'cache'): PubSub {
  // A separate pool, because the publisher may be holding the last connection of its own pool.
  const pool = openPool(url, 'app', 2)
  let listening: Promise<() => void> | undefined

  async function startListening(onMessage: (text: string) => void): Promise<() => void> {
    const client = await pool.connect()
    let isConnected = true
    const end = () => {
      if (!isConnected) return
      isConnected = false
      listening = undefined
      client.release(true)
    }
    client.on('notification', ({ payload }: pg.Notification) => onMessage(payload ?? '')).on('error', end)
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
    async listen(onMessage) {
      const isNew = listening === undefined
      listening ??= startListening(onMessage)
      await listening.catch((error: unknown) => {
        listening = undefined
        throw error
      })
      return isNew
    },
    async close() {
      const end = await listening?.catch(() => undefined)
      end?.()
      await pool.end()
    },
  }
}
