import type { z } from 'zod'
import type { Captions } from '#contract/party-life/study'
import type { PlayerSource } from './PlayerSettings.tsx'

interface LocalMedia {
  id: string
  title: string
  kind: PlayerSource['kind']
  captions: readonly z.output<typeof Captions>[]
}

/** Captions are small, so each text keeps one address for as long as the page is open. */
const captionUrls = new Map<string, string>()

function urlOfCaptions(vtt: string): string {
  const url = captionUrls.get(vtt) ?? URL.createObjectURL(new Blob([vtt], { type: 'text/vtt' }))
  captionUrls.set(vtt, url)
  return url
}

/** Describes a single file for the player, such as one that is stored on the device. */
export const toFileSource = ({ captions, ...media }: LocalMedia, url: string): PlayerSource => ({
  ...media,
  hlsUrl: null,
  download: { url, bytes: 0, mediaType: '', sha256: '' },
  captions: captions.map(({ language, label, vtt }) => ({ language, label, url: urlOfCaptions(vtt) })),
})
