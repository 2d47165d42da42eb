/** The row below the picture: quality, speed, captions, language and download. Each appears only if there is a choice. */
import { type ReactElement, useId } from 'react'
import type { z } from 'zod'
import type { Playback } from '#contract/media/playback'
import { formatBytes } from '../../formatBytes.ts'
import { useT } from '../../i18n.ts'

type FullSource = z.output<typeof Playback>
export type PlayerSource = Pick<FullSource, 'id' | 'title' | 'kind' | 'hlsUrl'> & Partial<FullSource>

export interface Settings {
  /** `auto`, `audio` for the sound only, or one of the qualities. */
  quality: string
  speed: number
  /** A language tag, or an empty string for no captions. */
  captions: string
  /** 0 is the original sound. */
  audioTrack: number
}

type Option = [value: string, name: string]

const speeds = [0.5, 0.75, 1, 1.25, 1.5, 2]

interface PlayerSettingsProps {
  source: PlayerSource
  isLive: boolean
  /** The picture's shorter side in pixels, lowest first. */
  qualities: readonly number[]
  settings: Settings
  onChange: (change: Partial<Settings>) => void
}

export function PlayerSettings({ source, isLive, qualities, settings, onChange }: PlayerSettingsProps): ReactElement {
  const t = useT()
  const { captions = [], audioTracks = [], download } = source
  const qualityOptions: Option[] = [
    ['auto', t('player.auto')],
    ...(qualities.length > 1 ? qualities.toReversed() : []).map((quality): Option => [String(quality), `${quality}P`]),
  ]
  if (source.kind === 'VIDEO' && source.audioOnlyUrl) qualityOptions.push(['audio', t('player.audioOnly')])
  // The browser's own menu may have set another speed.
  const speedOptions = [...new Set([...speeds, settings.speed])].map((speed): Option => [String(speed), `${speed}×`])
  const soundNames = [t('player.originalSound'), ...(source.hlsUrl === null ? [] : audioTracks).map(({ label }) => t(label))]
  return (
    <div className="player-settings" role="group" aria-label={t('player.settings')}>
      <Setting
        label={t('player.quality')}
        value={settings.quality}
        options={qualityOptions}
        onChange={(quality) => onChange({ quality })}
      />
      <Setting
        label={t('player.speed')}
        value={String(settings.speed)}
        options={isLive ? [] : speedOptions}
        onChange={(speed) => onChange({ speed: Number(speed) })}
      />
      <Setting
        label={t('player.captions')}
        value={settings.captions}
        options={[['', t('player.off')], ...captions.map(({ language, label }): Option => [language, t(label)])]}
        onChange={(language) => onChange({ captions: language })}
      />
      <Setting
        label={t('player.language')}
        value={String(settings.audioTrack)}
        options={soundNames.map((name, n) => [String(n), name])}
        onChange={(track) => onChange({ audioTrack: Number(track) })}
      />
      {download !== undefined && download.bytes > 0 && !download.url.startsWith('blob:') && (
        <a href={download.url} download={`${source.title}.${fileExtensionOf(download.mediaType)}`}>
          {t('player.download', { size: formatBytes(download.bytes) })}
        </a>
      )}
    </div>
  )
}

const fileExtensionOf = (mediaType: string): string => ({ 'audio/mpeg': 'mp3', 'audio/mp4': 'm4a' })[mediaType] ?? 'mp4'

interface SettingProps {
  label: string
  value: string
  options: readonly Option[]
  onChange: (value: string) => void
}

function Setting({ label, value, options, onChange }: SettingProps): ReactElement | null {
  const id = useId()
  if (options.length < 2) return null
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map(([each, name]) => (
          <option key={each} value={each}>
            {name}
          </option>
        ))}
      </select>
    </div>
  )
}
