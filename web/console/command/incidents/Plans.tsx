/** 应急预案: the list and its editor. */
import { DeleteOutlined } from '@ant-design/icons'
import { Button, Input, Select } from 'antd'
import { type ReactElement, useState } from 'react'
import { incidentCategories, incidentLimits, listDispatchUnits } from '#contract/command/incidents'
import { deleteResponsePlan, listResponsePlans, localUnits, putResponsePlan, type ResponsePlan } from '#contract/command/responsePlans'
import { call } from '../../../shared/client.ts'
import { describeTasks } from '../../../shared/command/incidents/forms.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useAsyncAction, useOperation } from '../../../shared/query.ts'
import { createRowEditor } from '../../../shared/questions.ts'
import { useDebounced } from '../../../shared/useDebounced.ts'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useToast } from '../../ui/toast.tsx'
import './desk.css'

type PlanTask = ResponsePlan['tasks'][number]
type PlanContent = Omit<ResponsePlan, 'id' | 'version'>

const emptyTask = (): PlanTask => ({ unit: '', unitName: null, task: '' })
const toBody = ({ name, category, condition, tasks }: PlanContent) => ({
  name,
  category,
  condition,
  tasks: tasks.map(({ unit, task }) => ({ unit, task })),
})

export function Plans(): ReactElement {
  const t = useT()
  const request = useOperation(listResponsePlans, {})
  return (
    <ListPage
      label={t('incidents.plans.title')}
      request={request}
      empty={t('incidents.plans.empty')}
      columns={[
        { key: 'name', title: t('incidents.plans.name'), namesRow: true, cell: (row) => row.name },
        { key: 'category', title: t('incidents.category'), cell: (row) => t(incidentCategories.words[row.category]) },
        { key: 'condition', title: t('incidents.plans.condition'), hideWhenNarrow: true, cell: (row) => row.condition },
        {
          key: 'tasks',
          title: t('incidents.plans.tasks'),
          hideWhenNarrow: true,
          cell: (row) => <span className="prose">{describeTasks(row).join('\n')}</span>,
          value: (row) => describeTasks(row).join(' '),
        },
      ]}
      idOf={({ id }) => id}
      adds={{ words: t('incidents.plans.add'), newId: () => newIdFor('plan') }}
      panes={{
        plan(id, open) {
          const plan = request.data?.items.find((each) => each.id === id)
          return plan && { title: plan.name, wide: true, body: <PlanForm planId={id} plan={plan} onClose={() => open()} /> }
        },
        new: (id, open) => ({ title: t('incidents.plans.add'), wide: true, body: <PlanForm planId={id} onClose={() => open()} /> }),
      }}
    />
  )
}

function UnitSelect({
  label,
  task,
  onChange,
}: {
  label: string
  task: PlanTask
  onChange: (part: Partial<PlanTask>) => void
}): ReactElement {
  const t = useT()
  const [search, setSearch] = useState('')
  const q = useDebounced(search.trim().slice(0, 40), 200)
  const units = useOperation(listDispatchUnits, { query: q ? { q } : {} }, { keep: true }).data?.items ?? []
  const local = localUnits.map((value) => ({ value: value as string, label: t(localUnits.words[value]) }))
  const options = [...local.filter((option) => option.label.includes(q)), ...units.map(({ id, name }) => ({ value: id, label: name }))]
  return (
    <Select
      aria-label={label}
      placeholder={label}
      showSearch={{ filterOption: false, onSearch: setSearch }}
      options={options}
      value={task.unit || null}
      labelRender={(option) => task.unitName ?? option.label}
      onChange={(unit: string) => onChange({ unit, unitName: units.find(({ id }) => id === unit)?.name ?? null })}
    />
  )
}

function PlanForm({ planId, plan, onClose }: { planId: string; plan?: ResponsePlan; onClose: () => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const params = { planId }
  const [save, remove] = [useAction(putResponsePlan), useAction(deleteResponsePlan)]
  const restore = useAsyncAction((deleted: PlanContent) =>
    call(putResponsePlan, { params, body: { ...toBody(deleted), version: undefined } }),
  )
  const draft = useDraft<PlanContent & { version?: number }>(
    `plan.${planId}`,
    plan ?? { name: '', category: 'FLOOD', condition: '', tasks: [emptyTask()] },
  )
  const { tasks } = draft.value
  const rows = createRowEditor(tasks, (changed) => draft.change({ tasks: changed }))
  async function deletePlan(deleted: ResponsePlan) {
    await remove.run({ params })
    toast(t('incidents.plans.deleted'), () => void restore.run(deleted).catch(() => {}))
    onClose()
  }
  return (
    <Form
      draft={draft}
      action={save}
      fields={{
        name: { type: 'text', longest: 60, label: t('incidents.plans.name') },
        category: { type: 'one of', options: incidentCategories, label: t('incidents.category') },
        condition: { type: 'text', longest: 500, lines: 2, wide: true, label: t('incidents.plans.condition') },
      }}
      conflictLabels={{ tasks: { label: t('incidents.plans.tasks'), format: (list) => describeTasks({ tasks: list }).join('\n') } }}
      submitLabel={t('incidents.plans.save')}
      onSend={(values) => save.run({ params, body: { ...toBody(values), version: values.version } })}
      onDone={() => {
        toast(t('incidents.plans.saved'))
        onClose()
      }}
      onLeave={onClose}
      renderMore={() =>
        plan && (
          <Button danger loading={remove.busy} onClick={() => void deletePlan(plan).catch(() => {})}>
            {t('incidents.plans.delete')}
          </Button>
        )
      }
    >
      <section className="plan-tasks" aria-label={t('incidents.plans.tasks')}>
        <h3>{t('incidents.plans.tasks')}</h3>
        <p className="quiet">{t('incidents.plans.tasksHint')}</p>
        {tasks.map((task, index) => {
          const n = index + 1
          return (
            <div key={n}>
              <UnitSelect label={t('incidents.plans.unit', { n })} task={task} onChange={(part) => rows.set(task, part)} />
              <Input
                aria-label={t('incidents.plans.task', { n })}
                placeholder={t('incidents.plans.task', { n })}
                maxLength={500}
                value={task.task}
                onChange={({ target }) => rows.set(task, { task: target.value })}
              />
              <Button
                aria-label={t('incidents.plans.removeTask', { n })}
                icon={<DeleteOutlined aria-hidden />}
                disabled={tasks.length === 1}
                onClick={() => rows.remove(task)}
              />
            </div>
          )
        })}
        <Button disabled={tasks.length >= incidentLimits.units} onClick={() => rows.add(emptyTask())}>
          {t('incidents.plans.addTask')}
        </Button>
      </section>
    </Form>
  )
}
