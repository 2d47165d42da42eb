/** Writes or revises a committee's annual plan. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { segmentKinds } from '#contract/party-life/meetings'
import { putOffer } from '#contract/party-life/planOffers'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import {
  allMonths,
  describeEntry,
  kindOptions,
  monthName,
  seriesQuestions,
  type SeriesValues,
  toRecurringGathering,
  toSeriesValues,
} from '../../../shared/party-life/plans/seriesForm.ts'
import { useAction } from '../../../shared/query.ts'
import { createRowEditor, type FormState, optionsFrom } from '../../../shared/questions.ts'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { Fields } from '../../ui/form/Fields.tsx'

export type Offer = ReturnsOf<typeof putOffer>
type Row = SeriesValues & { id: string }

interface OfferFormProps {
  organisationId: string
  /** Undefined for a new plan. */
  offer: Offer | undefined
  /** The years that have no plan yet, the likeliest first. */
  freeYears: readonly string[]
  onDone: (year: string) => void
}

const toRow = (entry: Parameters<typeof toSeriesValues>[0]): Row => ({ id: newId(), ...toSeriesValues(entry) })

export function OfferForm({ organisationId, offer, freeYears, onDone }: OfferFormProps): ReactElement {
  const t = useT()
  const [firstRows] = useState(() => [toRow({ title: t('seriesForm.usualTitle') })])
  const saved = {
    year: offer?.year ?? freeYears[0] ?? '',
    note: offer?.note ?? '',
    entries: offer?.entries.map(toRow) ?? firstRows,
    version: offer?.version ?? 0,
  }
  const draft = useDraft(`offer.${organisationId}.${offer?.year ?? 'new'}`, saved)
  const rows = draft.value.entries
  const editor = createRowEditor(rows, (entries) => draft.change({ entries }))
  const saving = useAction(putOffer)
  const describeRows = (all: Row[]): string => all.map((row) => `${row.title} ${describeEntry(t, toRecurringGathering(row))}`).join('\n')

  function save({ year, entries, ...rest }: typeof saved): Promise<Offer> {
    const body = { ...rest, entries: entries.map((row) => ({ id: row.id, ...toRecurringGathering(row) })) }
    return saving.run({ params: { organisationId, year }, body })
  }

  return (
    <Form
      draft={draft}
      fields={{
        year: offer === undefined && {
          type: 'one of',
          label: t('console.offers.year'),
          ...optionsFrom(freeYears.toSorted().map((year) => [year, t('console.year.of', { year })])),
        },
        note: { type: 'text', label: t('console.offers.note'), longest: 2000, lines: 3, wide: true },
      }}
      action={saving}
      onSend={save}
      onDone={({ year }) => onDone(year)}
      onLeave={() => onDone(offer?.year ?? '')}
      submitLabel={t('console.offers.publish')}
      follows={[t(offer === undefined ? 'console.offers.follows' : 'console.offers.revisionFollows')]}
      conflictLabels={{ entries: { label: t('console.offers.entries'), format: describeRows } }}
    >
      {rows.map((row, n) => (
        <fieldset key={row.id}>
          <legend>{t('console.offers.entry', { n: n + 1 })}</legend>
          <EntryFields
            value={row}
            change={(part) => editor.set(row, part)}
            error={(name) => saving.problem?.of(`body.entries.${n}.${name}`)}
          />
          {rows.length > 1 && <Button onClick={() => editor.remove(row)}>{t('console.offers.remove')}</Button>}
        </fieldset>
      ))}
      <div className="buttons">
        <Button
          onClick={() =>
            editor.add(toRow({ title: t(segmentKinds.words.GENERAL_MEETING), kinds: ['GENERAL_MEETING'], months: [3, 6, 9, 12] }))
          }
        >
          {t('console.offers.add')}
        </Button>
      </div>
    </Form>
  )
}

function EntryFields({ value, change, error }: FormState<SeriesValues> & { error: (name: string) => string | undefined }): ReactElement {
  const t = useT()
  return (
    <>
      <CheckboxChips
        label={t('seriesForm.kinds')}
        error={error('kinds')}
        chosen={value.kinds}
        options={kindOptions(t)}
        onChange={(kinds) => change({ kinds })}
      />
      <Fields value={value} change={change} fields={seriesQuestions(t, value)} error={error} />
      <CheckboxChips
        label={t('seriesForm.inMonths')}
        error={error('months')}
        chosen={value.months.map(String)}
        options={allMonths.map((month) => ({ value: String(month), name: monthName(t, month) }))}
        onChange={(chosen) => change({ months: chosen.map(Number).toSorted((a, b) => a - b) })}
      />
    </>
  )
}
