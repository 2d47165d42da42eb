/** Adds a demo file that plays as it is, so that the demo needs no FFmpeg. */
import { createReadStream } from 'node:fs'
import { basename } from 'node:path'
import { demoId } from '#modules/directory/organisations'
import { type Context, insert, type Node, type Services, sql } from '#platform'
import { parseCaptions } from './captions.ts'
import { probePlayable } from './transcoding/probe.ts'

interface DemoAsset {
  id: string
  node: Pick<Node, 'id' | 'path'>
  title: string
  /** An H.264 MP4 or an M4A on disk. */
  path: string
  /** A JPEG on disk. */
  posterPath?: string
  /** SRT or WebVTT text, by language. */
  captions?: Record<string, string>
}

export async function seedAsset(
  ctx: Context,
  { files }: Services,
  { id, node, title, path, posterPath, captions = {} }: DemoAsset,
): Promise<void> {
  const { seconds, mediaType } = await probePlayable(path)
  const store = async (source: string, type: string) => {
    const file = await files.make({ id: demoId('asset-file', id, type), name: basename(source), mediaType: type }, createReadStream(source))
    await files.keepMade(ctx, file)
    return file
  }
  const original = await store(path, mediaType)
  await ctx.query(
    insert('library.asset', {
      id,
      organisationId: node.id,
      path: node.path,
      title,
      fileName: `${title}.mp4`,
      bytes: original.bytes,
      state: 'READY',
      percent: 100,
      kind: mediaType.startsWith('video') ? 'VIDEO' : 'AUDIO',
      originalSeconds: seconds,
      durationSeconds: seconds,
      originalFileId: original.id,
      downloadFileId: original.id,
      posterFileId: posterPath === undefined ? null : (await store(posterPath, 'image/jpeg')).id,
    }),
  )
  for (const [language, text] of Object.entries(captions))
    await ctx.query(
      sql`insert into library.caption values (${id}, ${language}, ${JSON.stringify(parseCaptions(Buffer.from(text)))}::jsonb)`,
    )
}
