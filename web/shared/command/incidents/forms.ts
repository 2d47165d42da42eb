/** The fields of the incident forms as data. The console and the phone render them with their own controls. */
import type { ComponentType, ReactNode } from 'react'
import { incidentLevels } from '#contract/command/alarms'
import {
  casualtyKinds,
  type CommandStepKind,
  type FieldUpdateKind,
  type Incident,
  incidentCategories,
  type IncidentDetail,
} from '#contract/command/incidents'
import { localUnits, type ResponsePlan } from '#contract/command/responsePlans'
import type { Problem } from '../../client.ts'
import { dayOf, momentAt } from '../../dates.ts'
import { translate as t, type TranslationKey } from '../../i18n.ts'
import { optionsFrom, type Question, type Questions } from '../../questions.ts'

export type FormValues = Record<string, string | boolean>

export interface FormDefinition {
  fields: Questions<FormValues>
  initial: FormValues
}

export interface ActionFormProps extends FormDefinition {
  /** Names the draft. */
  name: string
  title: string
  action: { busy: boolean; problem: Problem | null }
  isReady?: (values: FormValues) => boolean
  onSend: (values: FormValues) => Promise<unknown>
  onClose: () => void
  renderMore?: (values: FormValues) => ReactNode
}

/** What each app provides to the shared incident page. */
export interface IncidentUi {
  Form: ComponentType<ActionFormProps>
  /** Stores a photo, and returns its file id. */
  savePhoto: (file: File) => Promise<string>
}

const longText = (label: TranslationKey): Question<FormValues> => ({
  type: 'text',
  label: t(label),
  longest: 2000,
  lines: 3,
  wide: true,
  dictated: true,
})
const textForm = (label: TranslationKey): FormDefinition => ({ fields: { text: longText(label) }, initial: { text: '' } })

const gradingFields = (): Questions<FormValues> => ({
  category: { type: 'one of', label: t('incidents.category'), options: incidentCategories },
  level: { type: 'one of', label: t('incidents.level'), options: incidentLevels, hint: t('incidents.levelHint') },
})

const combine = (...forms: FormDefinition[]): FormDefinition =>
  forms.reduce((all, { fields, initial }) => ({ fields: { ...all.fields, ...fields }, initial: { ...all.initial, ...initial } }))

const occurrenceForm = (day = dayOf(new Date())): FormDefinition => ({
  fields: {
    occurredDay: { type: 'day', label: t('incidents.occurredDay'), needed: true, short: true },
    occurredTime: { type: 'time', label: t('incidents.occurredTime'), sentAs: 'occurredAt', short: true },
  },
  initial: { occurredDay: day, occurredTime: '' },
})

/** The fields start empty, so that a form never sends back counts that others have since changed. */
const casualtiesForm = (): FormDefinition =>
  combine(
    ...casualtyKinds.map((kind): FormDefinition => {
      const label = t('incidents.casualtyTotal', { kind: t(casualtyKinds.words[kind]) })
      return {
        fields: { [kind]: { type: 'digits', label, longest: 6, sentAs: `casualties.${kind}`, short: true } },
        initial: { [kind]: '' },
      }
    }),
  )

/** Converts a form's values to a request body. An empty time or count is left out. */
export function toRequestBody({ occurredDay, occurredTime, dead, missing, injured, trapped, ...others }: FormValues): object {
  const counts = Object.entries({ dead, missing, injured, trapped }).flatMap(([kind, count]) =>
    count ? [[kind, Number(count)] as const] : [],
  )
  return {
    ...others,
    ...(occurredTime && { occurredAt: momentAt(String(occurredDay), String(occurredTime)) }),
    ...(counts.length > 0 && { casualties: Object.fromEntries(counts) }),
  }
}

export const reportForm = (): FormDefinition => ({
  fields: {
    title: { type: 'text', label: t('incidents.name'), longest: 80, wide: true, dictated: true },
    ...gradingFields(),
    ...occurrenceForm().fields,
    ...casualtiesForm().fields,
    address: { type: 'text', label: t('incidents.address'), longest: 200 },
    contact: { type: 'text', label: t('incidents.contactOptional'), longest: 100 },
    description: { type: 'text', label: t('incidents.details'), longest: 4000, lines: 3, wide: true },
    isDrill: { type: 'yes/no', label: t('incidents.isDrill') },
  },
  initial: {
    title: '',
    category: 'OTHER',
    level: 'ROUTINE',
    address: '',
    contact: '',
    description: '',
    isDrill: false,
    ...occurrenceForm().initial,
    ...casualtiesForm().initial,
  },
})

export const describeTasks = ({ tasks }: Pick<ResponsePlan, 'tasks'>): string[] =>
  tasks.map(({ unit, unitName, task }) => `${unitName ?? t(localUnits.words[unit as (typeof localUnits)[number]])}：${task}`)

/** @param choices the plans, and the incidents that this one can be merged into */
export function stepForm(
  kind: CommandStepKind,
  { level, category, similar, assignments, occurredAt, receivedAt }: IncidentDetail,
  { plans, others }: { plans: readonly ResponsePlan[]; others: readonly Incident[] },
): FormDefinition {
  switch (kind) {
    case 'ASSESS':
      return { fields: { ...gradingFields(), text: longText('incidents.field.optionalNote') }, initial: { level, category, text: '' } }
    case 'ACTIVATE_PLAN': {
      const hint = plans.length === 0 && t('incidents.field.noPlans')
      return {
        fields: {
          planId: { type: 'one of', label: t('incidents.field.plan'), hint, ...optionsFrom(plans.map(({ id, name }) => [id, name])) },
        },
        initial: { planId: plans.find((plan) => plan.category === category)?.id ?? '' },
      }
    }
    case 'MERGE': {
      const options = optionsFrom([...similar, ...others].map(({ id, title, areaName }) => [id, `${areaName} ${title}`]))
      return {
        fields: {
          intoId: { type: 'one of', label: t('incidents.field.into'), hint: t('incidents.field.intoHint'), wide: true, ...options },
        },
        initial: { intoId: similar[0]?.id ?? '' },
      }
    }
    case 'CLOSE':
      return {
        fields: {
          text: longText('incidents.field.result'),
          releaseUnits: assignments.some(({ dueAt }) => dueAt !== null) && { type: 'yes/no', label: t('incidents.field.releaseUnits') },
        },
        initial: { text: '', releaseUnits: false },
      }
    case 'REVIEW':
      return {
        fields: {
          cause: longText('incidents.field.cause'),
          lessons: longText('incidents.field.lessons'),
          improvements: longText('incidents.field.improvements'),
        },
        initial: { cause: '', lessons: '', improvements: '' },
      }
    case 'TAKE_OVER':
    case 'HAND_BACK':
      return textForm('incidents.field.optionalNote')
    case 'REPORT_BY_PHONE':
      return textForm('incidents.field.phoneReport')
    case 'REQUEST_SUPPORT':
      return textForm('incidents.field.support')
    case 'NOTE':
      return combine(textForm('incidents.field.note'), casualtiesForm(), occurrenceForm(dayOf(new Date(occurredAt ?? receivedAt))))
    default:
      return textForm('incidents.field.reason')
  }
}

const updateLabels = {
  ACKNOWLEDGE: 'incidents.field.optionalNote',
  ARRIVE: 'incidents.field.optionalNote',
  UPDATE: 'incidents.field.note',
  FINISH: 'incidents.field.result',
  DECLINE: 'incidents.field.reason',
} as const

export const updateForm = (kind: FieldUpdateKind): FormDefinition =>
  kind === 'DECLINE' ? textForm(updateLabels[kind]) : combine(textForm(updateLabels[kind]), casualtiesForm())
