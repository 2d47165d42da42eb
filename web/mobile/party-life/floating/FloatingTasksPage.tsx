/** The branch secretary's pending tasks (轮到您) for outgoing and incoming floating members. */
import { useState } from 'react'
import { Link, useSearch } from 'wouter'
import type { z } from 'zod'
import { type FloatTurn as FloatTurnShape, getRegistration, listFloatTurns, putRegistration, takeStep } from '#contract/party-life/floating'
import { listMembers } from '#contract/directory/members'
import { floatStateLabels } from '#rules'
import { newId } from '../../../shared/device.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { PhoneNumber } from '../../portal/identity/notices/CallListPage.tsx'
import { today } from '../../ui/days.ts'
import { Field } from '../../ui/Field.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { NativeSelect } from '../../ui/NativeSelect.tsx'
import { Page } from '../../ui/Page.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { Disputes } from './Disputes.tsx'
import { RegistrationHistory } from './RegistrationPage.tsx'
import { useFormValues } from '../../../shared/questions.ts'

type FloatingTask = z.output<typeof FloatTurnShape>
type Person = FloatingTask['people'][number]

export function FloatingTasksPage() {
  const t = useT()
  const search = useSearch()
  const { post } = useSession()
  const localize = useLocalize()
  const canWrite = postHasPermission(post, 'write:floating')
  const tasks = useOperation(listFloatTurns, {}, { enabled: canWrite }).data?.items ?? []
  const organisationId = post?.organisationId ?? ''
  const linkedRegistrationId = new URLSearchParams(search).get('id')
  return (
    <Page title={t('mobile.floating.turns.title')} back="/">
      {!canWrite && <Empty text={t('mobile.floating.turns.notYours')} />}
      {canWrite && tasks.length === 0 && <Empty text={t('mobile.floating.turns.none')} />}
      {tasks.map((task) => (
        <section key={task.turn} aria-labelledby={task.turn}>
          <h2 id={task.turn}>{localize(task.title)}</h2>
          {task.turn === 'ANSWER' && <Disputes organisationId={organisationId} />}
          {(task.turn === 'ANSWER' ? [] : task.people).map((person) => (
            <article key={person.registrationId} className="card">
              <h3>{person.name}</h3>
              <p className="quiet">{person.note ? t(person.note) : person.about}</p>
              <TaskActions turn={task} person={person} organisationId={organisationId} />
            </article>
          ))}
          {task.turn === 'TRANSFER' && (
            <Link href="/transfers" className="button outline wide">
              {t('mobile.floating.turns.transfer')}
            </Link>
          )}
        </section>
      ))}
      {canWrite && linkedRegistrationId !== null && (
        <RegistrationSummary organisationId={organisationId} registrationId={linkedRegistrationId} />
      )}
      {canWrite && (
        <a className="button outline small" href={`/console/floating${search === '' ? '' : `?${search}`}`}>
          {t('mobile.floating.turns.all')}
        </a>
      )}
    </Page>
  )
}

/**
 * Shows the status and history of the member that a notification links to. Renders nothing if this branch is no longer responsible for
 * them.
 */
function RegistrationSummary({ organisationId, registrationId }: { organisationId: string; registrationId: string }) {
  const localize = useLocalize()
  const { data: registration } = useOperation(getRegistration, { params: { organisationId, registrationId } })
  if (registration === undefined) return null
  const { name, state, destinationName, branchName, hostName } = registration
  return (
    <>
      <section className="card" aria-label={name}>
        <h2>{name}</h2>
        <p>{[localize(floatStateLabels[state]), destinationName, branchName || hostName].filter((part) => part !== '').join('，')}</p>
      </section>
      <RegistrationHistory registration={registration} />
    </>
  )
}

interface TaskActionsProps {
  turn: FloatingTask
  person: Person
  organisationId: string
}

/** Action buttons for one task. Committee tasks (issuing or renewing a pass) are available only in the console. */
function TaskActions({ turn: { turn, side, act: actionName }, person, organisationId }: TaskActionsProps) {
  const t = useT()
  const actionLabel = useLocalize()(actionName)
  const [stepId] = useState(newId)
  const [backId] = useState(newId)
  const [open, setOpen] = useState<'CONTACT' | 'RETURN'>()
  const returning = useAction(takeStep)
  const { run, busy, problem } = useAction(takeStep)
  const { registrationId, memberId } = person
  if (turn === 'ISSUE' || turn === 'RENEW') return null
  const recordReturn = () =>
    void returning
      .run({ params: { organisationId, registrationId, stepId: backId }, body: { action: 'RETURN', on: today() } })
      .catch(() => {})
  const isAdministrative = turn === 'ASSIGN' || turn === 'CERTIFY'
  const step = isAdministrative ? { action: turn } : ({ action: 'CONTACT', how: 'TALK' } as const)
  const submitStep = () => void run({ params: { organisationId, registrationId, stepId }, body: { ...step, on: today() } }).catch(() => {})
  return (
    <>
      <ErrorMessage problem={problem} />
      <div className="card-acts">
        {!isAdministrative && turn !== 'NAME_CONTACT' && side === 'OUT' && (
          <PhoneNumber organisationId={organisationId} memberId={memberId} title={actionLabel} />
        )}
        {turn === 'RETURN' && (
          <button type="button" className="button small" aria-haspopup="dialog" onClick={() => setOpen('RETURN')}>
            {t('mobile.floating.turns.back')}
          </button>
        )}
        {turn === 'NAME_CONTACT' ? (
          <button type="button" className="button small" aria-haspopup="dialog" onClick={() => setOpen('CONTACT')}>
            {actionLabel}
          </button>
        ) : (
          <button type="button" className="button small" disabled={busy} onClick={submitStep}>
            {turn === 'CERTIFY'
              ? actionLabel
              : t(`mobile.floating.turns.${turn === 'ASSIGN' ? 'here' : turn === 'RETURN' ? 'notYet' : 'spoke'}`)}
          </button>
        )}
      </div>
      {open === 'CONTACT' && <AssignContactSheet person={person} organisationId={organisationId} onClose={() => setOpen(undefined)} />}
      {open === 'RETURN' && (
        <ConfirmSheet
          title={t('mobile.floating.turns.back')}
          submitLabel={t('mobile.floating.turns.inspected')}
          back={t('mobile.floating.turns.notYet')}
          busy={returning.busy}
          problem={returning.problem}
          onConfirm={recordReturn}
          onClose={() => setOpen(undefined)}
        >
          <p>{t('mobile.floating.turns.backFollows', { name: person.name })}</p>
        </ConfirmSheet>
      )}
    </>
  )
}

/** Form to assign the branch contact (支部联系人), a member who stays in touch with the floating member. */
function AssignContactSheet({ person, organisationId, onClose }: Omit<TaskActionsProps, 'turn'> & { onClose: () => void }) {
  const t = useT()
  const { registrationId, memberId, name } = person
  const { data: registration } = useOperation(getRegistration, { params: { organisationId, registrationId } })
  const members = useOperation(listMembers, { params: { organisationId }, query: { limit: 200 } }).data?.items ?? []
  const { run, busy, problem } = useAction(putRegistration)
  const answers = useFormValues({ contactId: registration?.contactId ?? '', version: registration?.version })
  const { contactId, version } = answers.value
  // The registration loads after the sheet has opened.
  if (version === undefined && registration !== undefined)
    answers.rebase({ contactId, version: registration.version }, { contactId: '', version: registration.version })
  const nameOf = (id: string) => members.find((member) => member.id === id)?.name ?? ''
  async function save() {
    if (registration === undefined) return
    const { reason, destination, outOn, expectedBackOn, note } = registration
    const body = { memberId, reason, destination, outOn, expectedBackOn, note, version, contactId }
    await run({ params: { organisationId, registrationId }, body })
  }
  return (
    <FormSheet
      title={t('mobile.floating.turns.contactOf', { name })}
      submitLabel={t('mobile.floating.turns.save')}
      ready={contactId !== '' && registration !== undefined}
      busy={busy}
      problem={problem}
      answers={answers}
      conflictLabels={{ contactId: { label: t('mobile.floating.contact'), format: nameOf } }}
      errorFields={['body.contactId']}
      onSend={save}
      onClose={onClose}
    >
      <Field label={t('mobile.floating.contact')} error={problem?.of('body.contactId')}>
        {(attributes) => (
          <NativeSelect
            {...attributes}
            none={t('mobile.floating.turns.choose')}
            value={contactId}
            options={members.filter(({ id }) => id !== memberId).map(({ id, name: contact }) => ({ value: id, name: contact }))}
            onChange={(id) => answers.change({ contactId: id })}
          />
        )}
      </Field>
    </FormSheet>
  )
}
