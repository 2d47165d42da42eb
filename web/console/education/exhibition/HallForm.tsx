import { Button } from 'antd'
import type { ReactElement } from 'react'
import { exhibitKinds, type Hall, putHall } from '#contract/education/exhibition'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { RowButtons } from '../../ui/field/RowButtons.tsx'
import { ExhibitFields, type ExhibitFormValues } from './ExhibitFields.tsx'
import { useVenues } from './useVenues.ts'

interface HallFormProps {
  params: { organisationId: string; hallId: string }
  /** Undefined for a new hall. */
  hall?: Hall
  onDone: () => void
  onLeave: () => void
}

const toFormValues = (hall: Hall | undefined) => ({
  title: hall?.title ?? '',
  summary: hall?.summary ?? '',
  venueId: hall?.venueId ?? '',
  exhibits: (hall?.exhibits ?? []) as ExhibitFormValues[],
  submits: true,
  version: hall?.version,
})

export function HallForm({ params, hall, onDone, onLeave }: HallFormProps): ReactElement {
  const t = useT()
  const saving = useAction(putHall)
  const venues = useVenues(params.organisationId) ?? []
  const draft = useDraft(`hall.${params.hallId}`, toFormValues(hall))
  const { exhibits } = draft.value
  const add = (kind: ExhibitFormValues['kind']) =>
    draft.change({
      exhibits: [
        ...exhibits,
        { id: newId(), kind, title: '', text: '', items: [], filmId: null, audioId: null, figures: [], questions: [] },
      ],
    })
  return (
    <Form
      draft={draft}
      fields={{
        title: { type: 'text', label: t('curation.title'), longest: 60, wide: true },
        summary: { type: 'text', label: t('curation.summary'), longest: 300, lines: 2, wide: true },
        venueId: {
          type: 'one of',
          label: t('curation.venue'),
          hint: t('curation.venueHint'),
          none: '—',
          ...optionsFrom(venues),
          wide: true,
        },
      }}
      action={saving}
      onSend={(values) =>
        saving.run({
          params,
          body: {
            ...values,
            venueId: values.venueId || null,
            exhibits: values.exhibits.map(({ questions, ...exhibit }) => ({ ...exhibit, questionIds: questions.map(({ id }) => id) })),
          },
        })
      }
      conflictLabels={{ exhibits: t('curation.exhibits') }}
      onDone={onDone}
      onLeave={onLeave}
      submitLabel={t('curation.submit')}
      renderMore={(send) => <Button onClick={() => send({ submits: false })}>{t('curation.saveDraft')}</Button>}
    >
      <p className="quiet">{t('curation.reviewHint')}</p>
      {exhibits.map((exhibit, index) => (
        <ExhibitFields
          key={exhibit.id}
          {...params}
          exhibit={exhibit}
          error={(name) => saving.problem?.of(`body.exhibits.${index}.${name}`)}
          onChange={(change) =>
            draft.change((current) => ({
              exhibits: current.exhibits.map((each) => (each.id === exhibit.id ? { ...each, ...change(each) } : each)),
            }))
          }
        >
          <RowButtons
            rows={exhibits}
            row={exhibit}
            name={exhibit.title || t(exhibitKinds.words[exhibit.kind])}
            onRows={(rows) => draft.change({ exhibits: rows })}
          />
        </ExhibitFields>
      ))}
      <div className="buttons">
        {exhibitKinds.map((kind) => (
          <Button key={kind} onClick={() => add(kind)}>
            {t('curation.add', { kind: t(exhibitKinds.words[kind]) })}
          </Button>
        ))}
      </div>
    </Form>
  )
}
