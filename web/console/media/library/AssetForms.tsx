/** The forms of an asset's detail pane: title and licence, and trimming. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { trimAsset, updateAsset } from '#contract/media/library'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { useT } from '../../../shared/i18n.ts'
import { formatTimeMark, parseTimeMark } from '../../../shared/media/player/timeMarks.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useToast } from '../../ui/toast.tsx'
import { type AssetDetail, paramsOf } from './assets.ts'

export function DetailsForm({ asset }: { asset: AssetDetail }): ReactElement {
  const t = useT()
  const toast = useToast()
  const saving = useAction(updateAsset)
  const draft = useDraft(`asset.${asset.id}`, { title: asset.title, licenceEndsOn: asset.licenceEndsOn, version: asset.detailsVersion })
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('mediaLibrary.fileName'), asset.fileName],
          [t('mediaLibrary.size'), formatBytes(asset.bytes)],
          asset.qualities.length > 0 && [t('mediaLibrary.qualities'), asset.qualities.map((height) => `${height}P`).join(' / ')],
        ]}
      />
      <Form
        draft={draft}
        fields={{
          title: { type: 'text', label: t('mediaLibrary.title'), longest: 80 },
          licenceEndsOn: { type: 'day', label: t('mediaLibrary.licenceLabel'), hint: t('mediaLibrary.licenceHint') },
        }}
        action={saving}
        submitLabel={t('mediaLibrary.save')}
        onSend={(body) => saving.run({ params: paramsOf(asset), body })}
        onDone={() => toast(t('mediaLibrary.saved'))}
      />
    </div>
  )
}

/** Keeps tenths of a second, so that an end that the user has not changed does not move. */
const formatTrimMark = (seconds: number): string => formatTimeMark(seconds) + (Math.floor((seconds * 10) % 10) / 10).toFixed(1).slice(1)

/** @param seconds the player's position in the trimmed recording */
export function TrimForm({ asset, seconds }: { asset: AssetDetail; seconds: number }): ReactElement {
  const t = useT()
  const trimming = useAction(trimAsset)
  const originalSeconds = asset.originalSeconds ?? 0
  const saved = asset.trim ?? { start: 0, end: originalSeconds }
  const draft = useDraft(`asset.trim.${asset.id}`, {
    start: formatTrimMark(saved.start),
    end: formatTrimMark(saved.end),
    version: asset.trimVersion,
  })
  const secondsOf = (edge: 'start' | 'end') => (draft.value[edge] === draft.saved[edge] ? saved[edge] : parseTimeMark(draft.value[edge]))
  const [start, end] = [secondsOf('start'), secondsOf('end')]
  const trim = start === undefined || end === undefined ? null : { start, end }
  const save = (next: AssetDetail['trim']) => trimming.run({ params: paramsOf(asset), body: { trim: next, version: draft.value.version } })
  const fieldOf = (edge: 'start' | 'end') =>
    ({
      type: 'text',
      label: t(`mediaLibrary.trim.${edge}`),
      longest: 12,
      sentAs: `trim.${edge}`,
      hint: (
        <button type="button" className="text" onClick={() => draft.change({ [edge]: formatTrimMark(saved.start + seconds) })}>
          {t('mediaLibrary.trim.useCurrent')}
        </button>
      ),
    }) as const

  function restore(): void {
    save(null).then(
      () => draft.clear(),
      () => {},
    )
  }

  const badTime = t('mediaLibrary.trim.badTime')
  return (
    <Form
      layout="compact"
      draft={draft}
      fields={{ start: fieldOf('start'), end: fieldOf('end') }}
      errors={{ 'trim.start': start === undefined && badTime, 'trim.end': end === undefined && badTime }}
      action={trimming}
      submitLabel={t('mediaLibrary.trim.submit')}
      onSend={() => save(trim)}
      renderMore={() => asset.trim !== null && <Button onClick={restore}>{t('mediaLibrary.trim.restore')}</Button>}
    >
      <p className="quiet">{t('mediaLibrary.trim.hint', { length: formatTimeMark(originalSeconds) })}</p>
    </Form>
  )
}
