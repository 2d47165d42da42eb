/** Training records (培训记录): the courses of a year with their participants, and the form that records one for many people. */
import { Select } from 'antd'
import { trainingTypes } from '#contract/intranet/personnel'
import { listServants, listTrainings, recordTraining } from '#contract/intranet/servants'
import { useDraft } from '../../shared/form/draft.ts'
import { Field } from '../../console/ui/field/Field.tsx'
import { Form } from '../../console/ui/field/Form.tsx'
import { NativeSelect } from '../../console/ui/field/NativeSelect.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { DescriptionList } from '../../console/ui/list/DescriptionList.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { Watermark } from '../rights/Watermark.tsx'
import { useOffice } from './office.ts'

const namesOf = (people: readonly { name: string }[]): string => people.map(({ name }) => name).join('、')

export function TrainingPage() {
  const t = useT()
  const { organisationId } = useOffice()
  const thisYear = useToday().slice(0, 4)
  const years = Array.from({ length: 10 }, (_, back) => String(Number(thisYear) - back))
  const filters = useFilters({ year: { type: 'one of', label: t('servants.year'), usual: thisYear, options: years, nameOf: String } })
  const request = useOperation(listTrainings, { params: { organisationId }, query: { year: Number(filters.chosen.year) } })
  return (
    <ListPage
      label={t('servants.training.title')}
      filters={filters}
      request={request}
      empty={t('servants.training.empty')}
      above={request.data && <Watermark text={request.data.watermark} />}
      adds={{ words: t('servants.training.add') }}
      idOf={({ id }) => id}
      columns={[
        { key: 'name', title: t('servants.training.name'), isBold: true, cell: ({ name }) => name },
        { key: 'type', title: t('servants.training.type'), hideWhenNarrow: true, cell: ({ type }) => t(type) },
        { key: 'from', title: t('dossier.from'), cell: ({ from }) => from },
        { key: 'hours', title: t('servants.training.hours'), number: true, cell: ({ hours }) => hours },
        { key: 'people', title: t('servants.training.people'), hideWhenNarrow: true, cell: ({ people }) => namesOf(people) },
      ]}
      panes={{
        course(id) {
          const course = request.data?.items.find((each) => each.id === id)
          if (course === undefined) return undefined
          const facts: [string, string][] = [
            [t('servants.training.by'), course.by],
            [t('dossier.from'), course.from],
            [t('dossier.until'), course.until ?? '—'],
            [t('servants.training.people'), namesOf(course.people)],
          ]
          const body = (
            <>
              <DescriptionList facts={facts} />
              <p className="quiet">{t('servants.training.correct')}</p>
            </>
          )
          return { title: course.name, body }
        },
        new: (_id, open) => ({ title: t('servants.training.add'), body: <TrainingForm onDone={() => open()} /> }),
      }}
    />
  )
}

function TrainingForm({ onDone }: { onDone: () => void }) {
  const t = useT()
  const today = useToday()
  const { organisationId, units } = useOffice()
  const servants = useOperation(listServants, { params: { organisationId }, query: {} }).data?.items ?? []
  const saving = useAction(recordTraining)
  const initial = {
    name: '',
    type: 'IN_SERVICE' as (typeof trainingTypes)[number],
    by: '',
    hours: '',
    from: today,
    until: today,
    cadreIds: [] as string[],
  }
  const draft = useDraft(`training.${organisationId}`, initial)
  const { cadreIds } = draft.value
  const addUnit = (id: string | undefined) =>
    draft.change({ cadreIds: [...new Set([...cadreIds, ...servants.flatMap((servant) => (servant.unitId === id ? [servant.id] : []))])] })
  return (
    <Form
      label={t('servants.training.add')}
      submitLabel={t('console.save')}
      draft={draft}
      fields={{
        name: { type: 'text', label: t('servants.training.name'), longest: 100, wide: true },
        by: { type: 'text', label: t('servants.training.by'), longest: 100, wide: true },
        type: { type: 'one of', label: t('servants.training.type'), options: trainingTypes },
        hours: { type: 'digits', label: t('servants.training.hours'), longest: 4 },
        from: { type: 'day', label: t('dossier.from'), needed: true },
        until: { type: 'day', label: t('servants.training.until'), needed: true },
      }}
      ready={cadreIds.length > 0}
      action={saving}
      onSend={(answers) => saving.run({ params: { organisationId }, body: { ...answers, hours: Number(answers.hours) } })}
      onDone={onDone}
    >
      <Field label={t('servants.training.people')} wide>
        <Select
          mode="multiple"
          showSearch={{ optionFilterProp: 'label' }}
          value={cadreIds}
          options={servants.map(({ id, name, unitId }) => ({ value: id, label: `${name} · ${units.nameOf(unitId)}` }))}
          onChange={(ids) => draft.change({ cadreIds: ids })}
        />
      </Field>
      <NativeSelect
        aria-label={t('servants.training.addUnit')}
        value=""
        none={t('servants.training.addUnit')}
        {...units}
        onChoose={addUnit}
      />
    </Form>
  )
}
