import { SoundOutlined, VideoCameraOutlined } from '@ant-design/icons'
import type { ReactElement } from 'react'
import type { AssetSummary } from './assets.ts'
import './library.css'

/** An asset's poster and title, for a list. */
export function AssetTitle({ asset: { title, kind, posterUrl } }: { asset: AssetSummary }): ReactElement {
  const Icon = kind === 'AUDIO' ? SoundOutlined : VideoCameraOutlined
  return (
    <div className="asset-title">
      {posterUrl === null ? <Icon aria-hidden /> : <img src={posterUrl} alt="" loading="lazy" />}
      <b>{title}</b>
    </div>
  )
}
