/**
 * Playback of the media library's assets, and the released films. Every request checks the caller's access, so an address is of no use to
 * another person.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, page, PageQuery, Sentence } from '../schemas.ts'
import { assetKinds } from './library.ts'

/** What the player needs. The addresses name the caller's device and post, because a media element cannot send headers. */
export const Playback = z.object({
  id: Id,
  title: z.string(),
  kind: z.enum(assetKinds),
  durationSeconds: z.number(),
  /** The HLS playlist with all qualities and audio tracks. Null if the file was not transcoded: play `download` then. */
  hlsUrl: z.string().nullable(),
  /** An HLS playlist without the picture. */
  audioOnlyUrl: z.string().nullable(),
  posterUrl: z.string().nullable(),
  /** One small file. It supports `Range`. */
  download: z.object({ url: z.string(), bytes: z.int(), mediaType: z.string(), sha256: z.string() }),
  /** WebVTT files. */
  captions: z.array(z.object({ language: z.string(), label: Sentence, url: z.string() })),
  /** The dubbed tracks. In the playlists they follow the original sound, in this order. */
  audioTracks: z.array(z.object({ language: z.string(), label: Sentence })),
})

export const getPlayback = operation({
  id: 'library.getPlayback',
  method: 'GET',
  path: '/media/:assetId',
  summary: { zh: '查询音视频的播放地址', en: 'Get the addresses to play a video or audio file' },
  access: { public: true },
  params: idParams('assetId'),
  returns: Playback,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const getMediaFile = operation({
  id: 'library.getMediaFile',
  method: 'GET',
  path: '/media/:assetId/files/:name',
  summary: { zh: '下载播放列表、分片、字幕或封面', en: 'Download a playlist, segment, caption file or poster' },
  access: { public: true },
  params: z.strictObject({ assetId: Id, name: z.string().regex(/^[\w.-]{1,80}$/) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const FilmRow = z.object({
  /** The id of the film's case. */
  id: Id,
  title: z.string(),
  /** The key of the film procedure's `kind` option, and its label. */
  kind: z.string(),
  kindName: Sentence,
  synopsis: z.string(),
  organisationName: z.string(),
  releasedOn: Day,
  /** Null for a film that names a link or a disc instead; `source` has that text. */
  assetId: Id.nullable(),
  source: z.string(),
  posterUrl: z.string().nullable(),
  durationSeconds: z.number(),
})

export const listFilms = operation({
  id: 'library.listFilms',
  method: 'GET',
  path: '/films',
  summary: { zh: '查询已上线的教育片', en: 'List the released films, newest first' },
  access: { public: true },
  /** `county`: the films of this county, its prefecture and the province. `q` searches the title and the synopsis. */
  query: PageQuery.extend({
    county: z
      .string()
      .regex(/^\d{6}$/)
      .optional(),
    kind: line(20).optional(),
    q: line(60).optional(),
  }),
  returns: page(FilmRow),
})

export const getFilm = operation({
  id: 'library.getFilm',
  method: 'GET',
  path: '/films/:caseId',
  summary: { zh: '查询教育片详情', en: 'Get a released film' },
  access: { public: true },
  params: idParams('caseId'),
  returns: FilmRow,
  fails: ['NOT_FOUND'],
})
