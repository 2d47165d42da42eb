/** The invitation form and the detail pane for experts: fields of expertise, conflicts of interest and unavailable times. */
import { Button } from 'antd'
import { useState } from 'react'
import type { BodyOf } from '#contract/operation'
import { conflictGrounds, expertFields, inviteExperts, listExpertEntries, putConflict, putExpert } from '#contract/appraisal/panels'
import { UnavailableTimes } from '../../../../shared/appraisal/assessments/panels/parts.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { ConfirmPanel } from '../../../ui/field/ConfirmPanel.tsx'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { PersonField } from '../../../ui/field/PersonField.tsx'
import { CheckboxChips } from '../../../ui/field/CheckboxChips.tsx'
import type { PanelsData, PanelsProps } from './WithPanels.tsx'

type ExpertField = (typeof expertFields)[number]

export function useExpertFieldOptions() {
  const t = useT()
  return expertFields.map((value) => ({ value, name: t(expertFields.words[value]) }))
}

/** Invites experts. Experts from the register keep their registered fields. Other members get the fields selected here. */
export function InviteExpertsForm({ params, held, onDone }: PanelsProps & { onDone: () => void }) {
  const t = useT()
  const { run, busy, problem } = useAction(inviteExperts)
  const listed = useOperation(listExpertEntries, { params }).data?.items ?? []
  const entries = listed.filter(
    ({ name, about }) => !held.experts.some((each) => each.state !== 'LEFT' && each.name === name && each.about === about),
  )
  const [chosen, setChosen] = useState<string[]>([])
  const [members, setMembers] = useState<{ id: string; name: string }[]>([])
  const [fields, setFields] = useState<ExpertField[]>(['PARTY'])
  const options = useExpertFieldOptions()
  const experts = [
    ...entries.filter(({ memberId }) => chosen.includes(memberId)).map((entry) => ({ memberId: entry.memberId, fields: entry.fields })),
    ...members.filter(({ id }) => !chosen.includes(id)).map(({ id }) => ({ memberId: id, fields })),
  ]
  return (
    <div className="stack">
      {entries.length > 0 && (
        <CheckboxChips
          label={t('panels.pool.fromRegister')}
          chosen={chosen}
          options={entries.map(({ memberId, name, about }) => ({ value: memberId, name: `${name} · ${about}` }))}
          onChange={setChosen}
        />
      )}
      <Field label={t('panels.pool.fromMembers')} hint={t('panels.pool.outside')}>
        <PersonField
          organisationId={params.organisationId}
          value={null}
          onPerson={(person) => person && setMembers([...members.filter(({ id }) => id !== person.id), person])}
        />
      </Field>
      {members.length > 0 && (
        <>
          <div className="chips">
            {members.map(({ id, name }) => (
              <Button
                key={id}
                size="small"
                aria-label={t('panels.pool.drop', { name })}
                onClick={() => setMembers(members.filter((each) => each.id !== id))}
              >
                {name} ×
              </Button>
            ))}
          </div>
          <CheckboxChips label={t('panels.pool.fields')} chosen={fields} options={options} onChange={setFields} />
        </>
      )}
      <p className="quiet">{t('panels.pool.means')}</p>
      <FormError problem={problem} />
      <Button
        type="primary"
        loading={busy}
        disabled={experts.length === 0}
        onClick={() => void run({ params, body: { experts } }).then(onDone, () => {})}
      >
        {t('panels.pool.send', { count: experts.length })}
      </Button>
    </div>
  )
}

export function ExpertDetail({ params, held, expert }: PanelsProps & { expert: PanelsData['experts'][number] }) {
  const t = useT()
  const { accountId, name, about, state, fields, away, conflicts, version } = expert
  const [updateAction, conflictAction] = [useAction(putExpert), useAction(putConflict)]
  const [messages, setMessages] = useState<{ zh: string; en: string }[]>([])
  const [unitId, setUnitId] = useState<string>()
  const [ground, setGround] = useState<(typeof conflictGrounds)[number]>('KIN')
  const [leaving, setLeaving] = useState(false)
  function onSaved({ sentences }: { sentences: typeof messages }) {
    setMessages(sentences)
    setUnitId(undefined)
    setLeaving(false)
  }
  const updateExpert = (body: BodyOf<typeof putExpert>) =>
    void updateAction.run({ params: { ...params, accountId }, body: { ...body, version } }).then(onSaved, () => {})
  const nameOf = (id: string) => held.units.find((unit) => unit.unitId === id)?.name ?? ''
  const seated = held.units
    .filter(({ seats }) => seats.some((seat) => seat.accountId === accountId && !seat.recused))
    .map((unit) => unit.unitId)
  // Also offer units where the expert has a seat despite a known conflict, so that the expert can be recused.
  const selectableUnitIds = held.units
    .map((unit) => unit.unitId)
    .filter((id) => seated.includes(id) || !conflicts.some((each) => each.unitId === id))
  return (
    <div className="stack">
      <p className="quiet">{about}</p>
      {seated.length > 0 && <p>{t('panels.pool.assesses', { units: seated.map(nameOf).join(t('panels.and')) })}</p>}
      <div role="status">
        {messages.map((sentence) => (
          <p key={sentence.zh} className="inset">
            {t(sentence)}
          </p>
        ))}
      </div>
      <CheckboxChips
        label={t('panels.pool.fields')}
        chosen={fields}
        options={useExpertFieldOptions()}
        onChange={(next) => updateAction.busy || updateExpert({ fields: next })}
      />
      <h3>{t('panels.conflicts.title')}</h3>
      {conflicts.map((each) => (
        <p key={each.unitId}>
          {nameOf(each.unitId)}{' '}
          <small>
            {t(each.byName === null ? 'panels.conflicts.found' : 'panels.conflicts.declared', {
              ground: t(conflictGrounds.words[each.ground]),
              name: each.byName,
            })}
          </small>
        </p>
      ))}
      <div className="buttons">
        <NativeSelect
          aria-label={t('panels.conflicts.add')}
          none={t('panels.conflicts.add')}
          value={unitId ?? ''}
          options={selectableUnitIds}
          nameOf={nameOf}
          onChoose={setUnitId}
        />
        {unitId && (
          <NativeSelect
            aria-label={t('panels.conflicts.ground')}
            value={ground}
            options={conflictGrounds}
            onChoose={(next) => next && setGround(next)}
          />
        )}
      </div>
      {unitId && (
        <ConfirmPanel
          label={t('panels.conflicts.act')}
          submitLabel={t('panels.conflicts.act')}
          cancelLabel={t('panels.back')}
          busy={conflictAction.busy}
          onConfirm={() => void conflictAction.run({ params: { ...params, accountId, unitId }, body: { ground } }).then(onSaved, () => {})}
          onCancel={() => setUnitId(undefined)}
        >
          <p>{t(seated.includes(unitId) ? 'panels.conflicts.seated' : 'panels.conflicts.means', { name, unit: nameOf(unitId) })}</p>
        </ConfirmPanel>
      )}
      <h3>{t('panels.away.title')}</h3>
      <UnavailableTimes
        away={away}
        days={held.frame?.days ?? []}
        busy={updateAction.busy}
        onAway={(next) => updateExpert({ away: next })}
      />
      <FormError problem={updateAction.problem ?? conflictAction.problem} />
      {leaving ? (
        <ConfirmPanel
          label={t('panels.pool.leaves')}
          submitLabel={t('panels.pool.leaves')}
          cancelLabel={t('panels.back')}
          busy={updateAction.busy}
          onConfirm={() => updateExpert({ takesPart: false })}
          onCancel={() => setLeaving(false)}
        >
          <p>{t('panels.diary.leaveMeans')}</p>
        </ConfirmPanel>
      ) : (
        <div className="buttons">
          {state !== 'ACCEPTED' && <Button onClick={() => updateExpert({ takesPart: true })}>{t('panels.pool.accepts')}</Button>}
          {state !== 'LEFT' && <Button onClick={() => setLeaving(true)}>{t('panels.pool.leaves')}</Button>}
        </div>
      )}
    </div>
  )
}
