/**
 * Buttons for the available steps of a registration. A step's form has the fields that the rules require and explains the effects in
 * advance.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { takeStep } from '#contract/party-life/floating'
import { segmentKinds } from '#contract/party-life/meetings'
import type { BodyOf } from '#contract/operation'
import { listChildOrganisations } from '#contract/directory/organisations'
import {
  type FloatAction,
  type FloatField,
  findFloatTransition,
  floatSteps,
  tracingMethods,
  passValidUntil,
  minTracingMethods,
} from '#rules'
import { newId } from '../../../shared/device.ts'
import { formatDate } from '../../../shared/dates.ts'
import { dynamicKey, useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useToast } from '../../ui/toast.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { issuerOf } from './sections.ts'
import { destinationOf, type DestinationValues, useDestinationFields } from './destinationFields.tsx'
import { type Registration, useFloatingLabels } from './labels.ts'

/** Checks whether this is the step that the member is waiting for. */
function isNext(action: FloatAction, { state, hasLetter, may }: Registration): boolean {
  if (action === 'ISSUE') return state === 'REGISTERED_OUT' && !may.includes('CERTIFY')
  return action === 'CERTIFY' ? !hasLetter : action === 'ASSIGN' && state === 'REPORTED_IN'
}

interface RegistrationStepsProps {
  organisation: Organisation
  registration: Registration
  onTaken: (action: FloatAction) => void
}

export function RegistrationSteps({ organisation, registration, onTaken }: RegistrationStepsProps) {
  const t = useT()
  const labels = useFloatingLabels()
  const [action, setAction] = useState<FloatAction | null>(null)
  const { may, pass } = registration
  const chosen = action !== null && may.includes(action) ? action : null
  const nameOf = (each: FloatAction) => (each === 'ISSUE' && pass !== null ? t('console.floating.pass.renew') : labels.step(each))
  if (may.length === 0) return null
  return (
    <section aria-label={t('console.floating.mayDo')}>
      <div className="buttons">
        {may.map((each) => (
          <Button
            key={each}
            type={chosen === null && isNext(each, registration) ? 'primary' : 'default'}
            aria-expanded={each === chosen}
            onClick={() => setAction(each === chosen ? null : each)}
          >
            {nameOf(each)}
          </Button>
        ))}
      </div>
      {chosen !== null && (
        <StepForm
          key={chosen}
          organisation={organisation}
          registration={registration}
          action={chosen}
          name={nameOf(chosen)}
          onTaken={onTaken}
          onDone={() => setAction(null)}
        />
      )}
    </section>
  )
}

type StepBody = BodyOf<typeof takeStep>
interface StepValues extends DestinationValues, Pick<StepBody, 'branchId' | 'groupId' | 'how' | 'note'> {
  stepId: string
  kind: NonNullable<StepBody['kind']> | null
  on: string | null
}

const contactMethods = ['TALK', ...tracingMethods.map(({ kind }) => kind)] as const

interface StepFormProps extends RegistrationStepsProps {
  action: FloatAction
  /** The label of the step's button. */
  name: string
  onDone: () => void
}

function StepForm({ organisation, registration, action, name: step, onTaken, onDone }: StepFormProps) {
  const t = useT()
  const toast = useToast()
  const labels = useFloatingLabels()
  const today = useToday()
  const { id, name, county, destination } = registration
  const [blank] = useState<StepValues>(() => ({
    stepId: newId(),
    on: today,
    branchId: null,
    groupId: null,
    area: null,
    place: '',
    unit: '',
    fixed: destination.fixed,
    how: null,
    kind: null,
    note: '',
  }))
  const draft = useDraft<StepValues>(`float.${id}.${action}`, blank)
  const taking = useAction(takeStep)
  const where = useDestinationFields(draft)
  const { value: values, change } = draft
  const { branchId } = values
  const groups = useGroups(branchId)
  const { asks = {}, final, by } = floatSteps[action]
  const given: Record<FloatField, unknown> = {
    branchId,
    destination: values.area,
    how: values.how,
    kind: values.kind,
    note: values.note.trim(),
  }
  const ready =
    values.on !== null && Object.entries(asks).every(([field, requirement]) => requirement === true || Boolean(given[field as FloatField]))

  return (
    <Form
      label={step}
      draft={draft}
      fields={{
        branchId: asks.branchId !== undefined && {
          type: 'own',
          label: t('console.floating.step.branch'),
          hint: t('console.floating.step.branchHint'),
          wide: true,
          field: <OrganisationField value={branchId} onOrganisation={(next) => change({ branchId: next, groupId: null })} />,
        },
        groupId: groups.length > 0 && {
          type: 'one of',
          label: t('console.floating.step.group'),
          none: t('console.floating.step.noGroup'),
          options: groups.map((group) => group.id),
          nameOf: (each) => groups.find((group) => group.id === each)?.shortName ?? '',
          also: (groupId) => ({ groupId: groupId || null }),
        },
        ...(asks.destination !== undefined && where),
        how: asks.how !== undefined && {
          type: 'one of',
          label: t('console.floating.step.how'),
          hint: t('console.floating.step.howHint'),
          wide: true,
          none: t('console.floating.choose'),
          options: contactMethods,
          nameOf: (each) => labels.how(each),
        },
        kind: asks.kind !== undefined && {
          type: 'one of',
          label: t('console.floating.step.kind'),
          none: t('console.floating.choose'),
          options: segmentKinds.filter((each) => each !== 'COMMITTEE_MEETING'),
          nameOf: (each) => t(segmentKinds.words[each as (typeof segmentKinds)[number]]),
        },
        on: { type: 'day', label: t(dynamicKey(`console.floating.step.on.${action}`)) },
        note: asks.note !== undefined && {
          type: 'text',
          label: t(dynamicKey(`console.floating.step.note.${action}`)),
          hint: t(dynamicKey(`console.floating.step.noteHint.${action}`), { least: minTracingMethods({ on: today, at: county }) }),
          wide: true,
          longest: 1000,
          lines: 2,
        },
      }}
      ready={ready}
      action={taking}
      onSend={({ stepId, on, groupId, how, kind, note, ...destinationValues }) =>
        taking.run({
          params: { organisationId: by.includes('HOME_COMMITTEE') ? issuerOf(organisation) : organisation.id, registrationId: id, stepId },
          body: {
            action,
            on: on ?? today,
            branchId,
            groupId,
            destination: destinationOf(destinationValues),
            how: how || null,
            ...(kind && { kind }),
            note,
          },
        })
      }
      onDone={() => {
        toast(t('console.floating.step.done', { step, name }))
        onDone()
        onTaken(action)
      }}
      submitLabel={t('console.floating.step.confirm', { step, name })}
      follows={useStepEffects(registration, action, values)}
      sure={final && t(dynamicKey(`console.floating.step.ask.${action}`), { name })}
      onLeave={onDone}
    >
      {action === 'LOSE' && <ContactAttempts registration={registration} />}
    </Form>
  )
}

/** Returns the party groups of the selected branch. */
function useGroups(branchId: string | null) {
  const below = useOperation(
    listChildOrganisations,
    { params: { organisationId: branchId ?? '' }, query: {} },
    { enabled: branchId !== null },
  )
  return (below.data?.items ?? []).filter(({ kind }) => kind === 'GROUP')
}

/** Lists each method of finding a member, with the date it was last tried. */
function ContactAttempts({ registration: { entries } }: { registration: Registration }) {
  const t = useT()
  const language = useLanguage()
  const labels = useFloatingLabels()
  return (
    <div>
      <p className="label quiet">{t('console.floating.step.tried')}</p>
      <ul>
        {tracingMethods.map(({ kind }) => {
          const last = entries.find((entry) => entry.action === 'CONTACT' && entry.how === kind)
          return (
            <li key={kind}>
              {labels.how(kind)}
              {' — '}
              {last === undefined ? t('console.floating.step.notTried') : formatDate(last.on, language)}
            </li>
          )
        })}
      </ul>
    </div>
  )
}

/** Returns sentences that describe the effects of a step. */
function useStepEffects(registration: Registration, action: FloatAction, { area, on }: StepValues): (string | false)[] {
  const t = useT()
  const labels = useFloatingLabels()
  const language = useLanguage()
  const { by, leavesHost } = floatSteps[action]
  const { county, pass, homeName, branchName, hostName } = registration
  const move = findFloatTransition({ state: registration.state, passState: pass?.state ?? null }, action, by)
  if (move === undefined) return []
  const [from, to] = [labels.state(registration.state), labels.state(move.state)]
  const host = branchName || hostName
  const until = on === null ? '' : formatDate(passValidUntil(on, county), language)
  return [
    from === to ? t('console.floating.follows.stays', { state: to }) : t('console.floating.follows.state', { from, to }),
    t(dynamicKey(`console.floating.follows.${action}`), {
      home: homeName,
      place: area?.name || t('console.floating.follows.there'),
      until,
    }),
    action === 'ISSUE' && pass !== null && t('console.floating.pass.beforeEnds'),
    move.pass !== null && t(`console.floating.follows.pass.${move.pass}`),
    move.pass !== null && t('console.floating.pass.offline'),
    leavesHost === true && host !== '' && t('console.floating.follows.leavesHost', { host }),
  ]
}
