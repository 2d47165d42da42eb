/** The forms of an asset's detail pane: title and licence, and trimming. */
import { Button, Input } from 'antd'
import { type FormEvent, type ReactElement, useState } from 'react'
import { trimAsset, updateAsset } from '#contract/media/library'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { useT } from '../../../shared/i18n.ts'
import { formatTimeMark, parseTimeMark } from '../../../shared/media/player/timeMarks.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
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
  const [isSubmitted, setSubmitted] = useState(false)
  const secondsOf = (edge: 'start' | 'end') => (draft.value[edge] === draft.saved[edge] ? saved[edge] : parseTimeMark(draft.value[edge]))

  function save(trim: AssetDetail['trim']): void {
    trimming.run({ params: paramsOf(asset), body: { trim, version: draft.value.version } }).then(
      () => draft.clear(),
      () => {},
    )
  }

  function submit(event: FormEvent): void {
    event.preventDefault()
    const [start, end] = [secondsOf('start'), secondsOf('end')]
    setSubmitted(true)
    if (start !== undefined && end !== undefined) save({ start, end })
  }

  return (
    <form className="member-form" onSubmit={submit}>
      <fieldset>
        {(['start', 'end'] as const).map((edge) => (
          <Field
            key={edge}
            label={t(`mediaLibrary.trim.${edge}`)}
            error={isSubmitted && secondsOf(edge) === undefined ? t('mediaLibrary.trim.badTime') : undefined}
            hint={
              <button type="button" className="text" onClick={() => draft.change({ [edge]: formatTrimMark(saved.start + seconds) })}>
                {t('mediaLibrary.trim.useCurrent')}
              </button>
            }
          >
            <Input value={draft.value[edge]} onChange={({ target }) => draft.change({ [edge]: target.value })} />
          </Field>
        ))}
      </fieldset>
      <p className="quiet">{t('mediaLibrary.trim.hint', { length: formatTimeMark(originalSeconds) })}</p>
      <EditConflict
        edit={draft}
        labels={{ start: t('mediaLibrary.trim.start'), end: t('mediaLibrary.trim.end') }}
        problem={trimming.problem}
      >
        <FormError problem={trimming.problem} />
      </EditConflict>
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={trimming.busy}>
          {t('mediaLibrary.trim.submit')}
        </Button>
        {asset.trim !== null && <Button onClick={() => save(null)}>{t('mediaLibrary.trim.restore')}</Button>}
      </div>
    </form>
  )
}
