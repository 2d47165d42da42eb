/** Dispatches units: to an incident, or from a warning or unit, which first gets an incident. */
import { useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { ActionTarget } from '#contract/command/alarms'
import { type DispatchUnit, getIncident, listDispatchUnits, putCommandStep, putIncident } from '#contract/command/incidents'
import { call } from '../../client.ts'
import { newId } from '../../device.ts'
import { InlineField, InlineForm } from '../../form/InlineForm.tsx'
import { useDraft } from '../../form/draft.ts'
import { translate, useT } from '../../i18n.ts'
import { useAsyncAction, useOperation } from '../../query.ts'
import { useDebounced } from '../../useDebounced.ts'

export const describeDuty = ({ onDuty, phone, isReachable }: DispatchUnit): string =>
  [
    onDuty !== null && translate('incidents.dispatch.onDuty', { name: onDuty }),
    phone,
    !isReachable && translate('incidents.dispatch.unreachable'),
  ]
    .filter(Boolean)
    .join('　')

interface DispatchFormProps {
  target: ActionTarget
  /** The target's title and area. */
  subject: { title: string; areaCode: string }
  /** For an incident: how many assignments the page shows. */
  assignmentCount?: number
  preselected?: readonly DispatchUnit[]
  onClose: () => void
}

export function DispatchForm({ target, subject, assignmentCount = 0, preselected = [], onClose }: DispatchFormProps): ReactElement {
  const t = useT()
  const queries = useQueryClient()
  const [ids] = useState(() => ({ incidentId: newId(), entryId: newId() }))
  // The count at opening: the page may show another operator's dispatch by now, but this operator is looking at the form.
  const [seenAssignments, setSeenAssignments] = useState(assignmentCount)
  const [chosen, setChosen] = useState(preselected)
  const [search, setSearch] = useState('')
  const draft = useDraft(`dispatch.${target.id}`, { text: '' })
  const { text } = draft.value
  const q = useDebounced(search.trim(), 200)
  const found = useOperation(listDispatchUnits, { query: { areaCode: subject.areaCode, ...(q && { q }) } }, { keep: true }).data?.items
  const options = [...chosen.filter((unit) => !found?.some(({ id }) => id === unit.id)), ...(found ?? [])]

  async function findIncidentId(): Promise<string> {
    if (target.kind === 'INCIDENT') return target.id
    const from =
      target.kind === 'WARNING'
        ? { title: subject.title.slice(0, 80), origin: { kind: target.kind, id: target.id } }
        : { title: text.trim().slice(0, 80), areaCode: subject.areaCode }
    return (await call(putIncident, { params: { incidentId: ids.incidentId }, body: from })).id
  }
  const action = useAsyncAction(async (unitIds: string[]) => {
    const incidentId = await findIncidentId()
    try {
      await call(putCommandStep, { params: { ...ids, incidentId }, body: { kind: 'DISPATCH', unitIds, text, seenAssignments } })
    } catch (error) {
      // The message names the other operator's units, so a second submit is a deliberate reinforcement.
      setSeenAssignments((await call(getIncident, { params: { incidentId } })).assignments.length)
      void queries.invalidateQueries()
      throw error
    }
  })
  function close(): void {
    draft.clear()
    onClose()
  }
  return (
    <InlineForm
      className="command-form"
      aria-label={t('incidents.dispatch.title')}
      submitLabel={t('incidents.dispatch.submit')}
      buttonClassName="button small"
      cancel={{ label: t('incidents.cancel'), onClick: close }}
      action={action}
      ready={chosen.length > 0}
      onSend={() => action.run(chosen.map(({ id }) => id)).then(close)}
    >
      <InlineField label={t('incidents.dispatch.search')} type="search" takesFocus maxLength={40} value={search} onChange={setSearch} />
      <fieldset>
        <legend className="quiet">
          {t('incidents.dispatch.units')}：
          {chosen.map(({ name }) => name).join('、') || (seenAssignments === 0 && t('incidents.dispatch.leadHint'))}
        </legend>
        <div className="unit-options">
          {options.map((unit) => (
            <label key={unit.id} className="unit-option">
              <input
                type="checkbox"
                checked={chosen.some(({ id }) => id === unit.id)}
                onChange={(event) => setChosen(event.target.checked ? [...chosen, unit] : chosen.filter(({ id }) => id !== unit.id))}
              />
              <span>
                {unit.name}
                <small className="quiet">{describeDuty(unit)}</small>
              </span>
            </label>
          ))}
          {found?.length === 0 && <p className="quiet">{t('incidents.dispatch.noUnit')}</p>}
        </div>
      </fieldset>
      <InlineField
        label={t('incidents.dispatch.task')}
        name="text"
        rows={2}
        required
        maxLength={2000}
        value={text}
        onChange={(next) => draft.set({ text: next })}
      />
    </InlineForm>
  )
}
