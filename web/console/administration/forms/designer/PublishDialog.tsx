import { Modal } from 'antd'
import type { ReactElement } from 'react'
import { useLocation } from 'wouter'
import { collectionFrequencies, collectionLevels } from '#contract/administration/collectionTerms'
import { publishForm } from '#contract/administration/forms'
import { type DesignFault, listRewordings } from '#procedures'
import { addDays, addMonths } from '#rules'
import { same } from '#contract/portal/merge'
import type { Problem } from '../../../../shared/client.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { optionsFrom, type Questions } from '../../../../shared/questions.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { type OfficeForm, resultsPath, useFormParams } from '../officeForm.ts'
import { RewordingChoices } from './RewordingChoices.tsx'

type Values = NonNullable<OfficeForm['versions'][number]['collection']> & { closesOn: string | null; sameMeaning?: string[] }

/** The suggested time to answer, and the time for late replies after that. */
const suggestedDays = 7

const suggestedMonths: Record<string, number> = { WEEK: 1, MONTH: 3, QUARTER: 6, YEAR: 12 }

/** Suggests an end date that lets a periodic collection repeat. */
const suggestEnd = (firstOn: string, every: string | null): string =>
  addDays(addMonths(firstOn, suggestedMonths[every ?? ''] ?? 0), suggestedDays)

/** Starts from the last publication. A running schedule is kept; other dates that have passed are suggested again. */
function getInitialValues({ versions, liveVersion, closesOn }: OfficeForm, today: string): Values {
  const { collection: last, request } = versions.at(-1) ?? {}
  const live = versions.find(({ version }) => version === liveVersion)?.collection
  const isChangePending = request?.state === 'TO_AGREE' && last && last.firstOn >= today
  if (last && live && live.until >= today && !isChangePending)
    return {
      ...last,
      every: live.every,
      firstOn: live.firstOn,
      until: request?.state === 'TO_AGREE' ? last.until : live.until,
      closesOn: null,
    }
  const firstOn = last && last.firstOn >= today ? last.firstOn : addDays(today, suggestedDays)
  const until = last && last.until >= firstOn ? last.until : suggestEnd(firstOn, last?.every ?? 'ONCE')
  return {
    why: '',
    level: 'DIRECT',
    every: 'ONCE',
    minutes: 10,
    ...last,
    firstOn,
    until,
    closesOn: closesOn !== null && closesOn >= today ? closesOn : null,
  }
}

/** Lists the levels that can lie below the current office. */
function useLowerLevels(): Values['level'][] {
  const { county = '', agency, leadsLocalArea, inVillage, organisationKind } = useSession().post ?? {}
  const isVillage = inVillage === true || agency?.level === 'VILLAGE'
  const isTownship = (leadsLocalArea === true && organisationKind !== 'LOCAL_COMMITTEE') || agency?.level === 'TOWNSHIP'
  const isBelow = {
    PREFECTURE: county.endsWith('0000'),
    COUNTY: county.endsWith('00'),
    TOWNSHIP: !isTownship && !isVillage,
    VILLAGE: !isVillage,
    BRANCH: agency === undefined,
    DIRECT: true,
  }
  return collectionLevels.filter((level) => isBelow[level])
}

interface PublishDialogProps {
  form: OfficeForm
  /** Receives the faults that only the server can find, such as a field that asks for data which the platform holds. */
  onFaults: (faults: DesignFault[]) => void
  onClose: () => void
}

const designPath = 'body.design.'

/** Publishes the saved draft. A collection from lower levels goes to the burden approval first. */
export function PublishDialog({ form, onFaults, onClose }: PublishDialogProps): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const params = useFormParams(form.id)
  const publishing = useAction(publishForm)
  const today = useToday()
  const initial = getInitialValues(form, today)
  const draft = useDraft(`publish ${form.id}`, initial)
  const levels = useLowerLevels()
  const { audience } = form.design
  // A version with this very design is being published again, so the question is asked as it was then.
  const released = form.versions.filter(({ version, design }) => version <= (form.liveVersion ?? 0) && !same(design, form.design))
  const rewordings = listRewordings(
    form.design,
    released.map(({ design }) => design),
  )
  const repeated = form.versions.findLast(({ design }) => same(design, form.design))
  const answered = repeated?.sameMeaning === null ? rewordings.map(({ path }) => path) : repeated?.sameMeaning
  const sameMeaning = draft.value.sameMeaning ?? answered ?? []
  const isCollection = audience === 'COLLECTION'
  const caption = (name: Exclude<keyof Values, 'closesOn' | 'sameMeaning'>): { label: string; sentAs: string } => ({
    label: t(`formDesigner.collection.${name}`),
    sentAs: `collection.${name}`,
  })
  const fields: Questions<Values> = isCollection
    ? {
        why: { ...caption('why'), type: 'text', longest: 500, wide: true },
        level: {
          ...caption('level'),
          type: 'one of',
          ...optionsFrom(levels.map((level) => [level, t(collectionLevels.words[level])] as const)),
        },
        every: {
          ...caption('every'),
          type: 'one of',
          options: collectionFrequencies,
          also(every) {
            if (form.liveVersion !== null && every === initial.every) return { firstOn: initial.firstOn, until: initial.until }
            const firstOn = draft.value.firstOn >= today ? draft.value.firstOn : addDays(today, suggestedDays)
            return { firstOn, until: suggestEnd(firstOn, every) }
          },
        },
        only: { ...caption('only'), type: 'text', longest: 2000, wide: true, hint: t('formDesigner.onlyHint') },
        firstOn: {
          ...caption('firstOn'),
          type: 'day',
          needed: true,
          ...(initial.firstOn < today && { hint: t('formDesigner.keepScheduleHint') }),
          also: (day) => (day !== null && day > draft.value.until ? { until: suggestEnd(day, draft.value.every) } : {}),
        },
        until: { ...caption('until'), type: 'day', needed: true, hint: t('formDesigner.untilHint') },
        minutes: { ...caption('minutes'), type: 'count', most: 10_000 },
      }
    : { closesOn: { type: 'day', label: t('formDesigner.optionalClosesOn') } }
  async function publish({ closesOn, sameMeaning: _chosen, ...collection }: Values): Promise<void> {
    try {
      await publishing.run({ params, body: { revision: form.revision, sameMeaning, ...(isCollection ? { collection } : { closesOn }) } })
    } catch (error) {
      const faults = (error as Problem).fields.filter(({ path }) => path.startsWith(designPath))
      if (faults.length > 0)
        onFaults(faults.map(({ path, message }) => ({ path: path.slice(designPath.length), sentence: { zh: message, en: message } })))
      throw error
    }
  }
  return (
    <Modal open title={t('formDesigner.publish')} width={620} footer={null} onCancel={onClose}>
      <Form
        draft={draft}
        fields={fields}
        action={publishing}
        submitLabel={t(isCollection ? 'formDesigner.submitForReview' : 'formDesigner.confirmPublish')}
        follows={[
          t(`formDesigner.audiences.${audience}`),
          t(form.liveVersion === null ? 'formDesigner.firstVersion' : 'formDesigner.nextVersion'),
        ]}
        onSend={publish}
        onDone={() => navigate(resultsPath(form.id))}
        onLeave={onClose}
      >
        {rewordings.length > 0 && (
          <RewordingChoices rewordings={rewordings} value={sameMeaning} onChange={(paths) => draft.change({ sameMeaning: paths })} />
        )}
      </Form>
    </Modal>
  )
}
