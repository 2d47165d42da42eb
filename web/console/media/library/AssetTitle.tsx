import { SoundOutlined, VideoCameraOutlined } from '@ant-design/icons'
import type { ReactElement } from 'react'
import type { AssetSummary } from './assets.ts'
import './library.css'

/** Replaces the poster of an asset that has none. */
export const AssetIcon = ({ kind }: Pick<AssetSummary, 'kind'>): ReactElement =>
  kind === 'AUDIO' ? <SoundOutlined aria-hidden /> : <VideoCameraOutlined aria-hidden />

/** An asset's poster and title, for a list. */
export function AssetTitle({ asset: { title, kind, posterUrl } }: { asset: AssetSummary }): ReactElement {
  return (
    <div className="asset-title">
      {posterUrl === null ? <AssetIcon kind={kind} /> : <img src={posterUrl} alt="" loading="lazy" />}
      <b>{title}</b>
    </div>
  )
}
