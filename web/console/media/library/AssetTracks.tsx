/** An asset's captions and dubbed audio tracks, at most one of each per language. */
import { Alert, Button } from 'antd'
import { type ReactElement, type ReactNode, useState } from 'react'
import { deleteAudioTrack, deleteCaptions, putAudioTrack, putCaptions } from '#contract/media/library'
import { vocabulary } from '#contract/vocabulary'
import { languages } from '#procedures'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { AssetPicker } from './AssetPicker.tsx'
import { type AssetDetail, paramsOf } from './assets.ts'

const languageOptions = vocabulary<string>(languages)

export function Captions({ asset }: { asset: AssetDetail }): ReactElement {
  const t = useT()
  const adding = useAction(putCaptions)
  const deleting = useAction(deleteCaptions)
  return (
    <Tracks
      kind="captions"
      tracks={asset.captions.map(({ language, cues, notices }) => ({
        language,
        notices,
        note: t('mediaLibrary.captions.cues', { count: cues }),
      }))}
      onDelete={(language) => void deleting.run({ params: { ...paramsOf(asset), language } }).catch(() => {})}
      renderAdd={(language) => (
        <FileButton
          accept=".srt,.vtt"
          loading={adding.busy}
          onFiles={([body]) => void adding.run({ params: { ...paramsOf(asset), language }, body }).catch(() => {})}
        >
          {t('mediaLibrary.captions.upload')}
        </FileButton>
      )}
    >
      <FormError problem={adding.problem ?? deleting.problem} />
    </Tracks>
  )
}

export function Dubbing({ asset }: { asset: AssetDetail }): ReactElement {
  const t = useT()
  const adding = useAction(putAudioTrack)
  const deleting = useAction(deleteAudioTrack)
  const [isPicking, setPicking] = useState(false)
  return (
    <Tracks
      kind="dubbing"
      tracks={asset.audioTracks.map(({ language, title }) => ({ language, note: title }))}
      onDelete={(language) => void deleting.run({ params: { ...paramsOf(asset), language } }).catch(() => {})}
      renderAdd={(language) => (
        <>
          <Button loading={adding.busy} onClick={() => setPicking(true)}>
            {t('mediaLibrary.dubbing.add')}
          </Button>
          <AssetPicker
            organisationId={asset.organisationId}
            open={isPicking}
            onClose={() => setPicking(false)}
            onPick={({ id }) => void adding.run({ params: { ...paramsOf(asset), language }, body: { audioAssetId: id } }).catch(() => {})}
          />
        </>
      )}
    >
      <FormError problem={adding.problem ?? deleting.problem} />
    </Tracks>
  )
}

interface TracksProps {
  kind: 'captions' | 'dubbing'
  tracks: { language: string; note: string; notices?: AssetDetail['notices'] }[]
  onDelete: (language: string) => void
  /** Renders the control that adds a track in the selected language. */
  renderAdd: (language: string) => ReactNode
  children: ReactNode
}

function Tracks({ kind, tracks, onDelete, renderAdd, children }: TracksProps): ReactElement {
  const t = useT()
  const [selected, setSelected] = useState('zh')
  // The API also accepts languages that the list lacks.
  const nameOf = (language: string) => t(languageOptions.words[language] ?? { zh: language, en: language })
  return (
    <div className="stack">
      {tracks.length === 0 && <p className="quiet">{t(`mediaLibrary.${kind}.empty`)}</p>}
      {tracks.map(({ language, note }) => (
        <div key={language} className="buttons">
          <b>{nameOf(language)}</b>
          <span className="quiet">{note}</span>
          <Button type="link" aria-label={t('mediaLibrary.removeNamed', { name: nameOf(language) })} onClick={() => onDelete(language)}>
            {t('mediaLibrary.remove')}
          </Button>
        </div>
      ))}
      {tracks.flatMap(({ language, notices = [] }) =>
        notices.map((notice) => (
          <Alert key={language + notice.en} type="warning" showIcon title={nameOf(language)} description={t(notice)} />
        )),
      )}
      <div className="buttons">
        <NativeSelect
          aria-label={t('mediaLibrary.language')}
          options={languageOptions}
          value={selected}
          onChoose={(language = 'zh') => setSelected(language)}
        />
        {renderAdd(selected)}
      </div>
      <p className="quiet">{t(`mediaLibrary.${kind}.hint`)}</p>
      {children}
    </div>
  )
}
