/**
 * Floating registration form (外出登记). Before submission it shows whether the rules advise a letter, a transfer or a pass, and cites the
 * article.
 */
import { useState } from 'react'
import type { BodyIn } from '#contract/operation'
import { floatReasons, registerMyself } from '#contract/party-life/floating'
import { departureAdvice } from '#rules'
import { newId } from '../../../shared/device.ts'
import { dynamicKey, useLocalize, useT } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Loading } from '../../../shared/states.tsx'
import { useDraft } from '../meetings/meeting/draft.ts'
import { today } from '../../ui/days.ts'
import { Choice } from '../../ui/Choice.tsx'
import { Field } from '../../ui/Field.tsx'
import { PersonSelect } from '../../ui/PersonSelect.tsx'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import { type RejectedCommand, useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { DestinationFields, toDestination, toDestinationValues, type DestinationValues, emptyDestination } from './DestinationFields.tsx'
import { areaNameOf, type MyFloating, type Registration } from './model.ts'
import type { ConflictLabels } from '../../../shared/form/EditConflict.tsx'
import { Form } from '../../ui/form/Form.tsx'

/** Errors for these paths appear beside their fields. */
const inlineErrorPaths = ['body.destination', 'body.reason', 'body.outOn', 'body.expectedBackOn', 'body.contactId']

interface RegistrationFormProps {
  my: MyFloating
  /** The registration to edit; undefined for a new one. */
  before?: Registration | undefined
  onDone: () => void
}

interface RegistrationValues {
  reason: (typeof floatReasons)[number]
  going: DestinationValues
  outOn: string
  backOn: string
  contactId: string
  /** The version of the registration that this draft is based on. */
  version: number | undefined
}

/** Waits for the offline store to open, so that a rejected submission can prefill the form. */
export function RegistrationForm(props: RegistrationFormProps) {
  const { open } = useSync()
  const rejected = useRejectedCommand(registerMyself, props.before && { registrationId: props.before.id })
  return open ? <LoadedForm {...props} refused={rejected} /> : <Loading />
}

function LoadedForm({
  my,
  before,
  refused,
  onDone,
}: RegistrationFormProps & { refused: RejectedCommand<typeof registerMyself> | undefined }) {
  const t = useT()
  const [id] = useState(() => before?.id ?? refused?.params.registrationId ?? newId())
  const nameOf = (province: string) => t(dynamicKey(`mobile.floating.place.${province}`), { lng: 'zh' })
  const { me } = useSession()
  const toValues = (from: BodyIn<typeof registerMyself> | undefined): RegistrationValues => {
    const areaName = before !== undefined && before.destination.areaCode === from?.destination.areaCode ? areaNameOf(before) : ''
    return {
      reason: from?.reason ?? 'WORK',
      going: from === undefined ? emptyDestination : toDestinationValues(from.destination, areaName, nameOf),
      outOn: from?.outOn ?? today(),
      backOn: from?.expectedBackOn ?? '',
      contactId: from?.contactId ?? '',
      version: before && from?.version,
    }
  }
  const saved = toValues(before)
  const draft = useDraft(`away.${before?.id ?? ''}`, me.accountId, toValues(refused?.body ?? before))
  const { reason, going, outOn, backOn, contactId, version } = draft.value
  const [opened] = useState(saved)
  const [mergedWith, setMergedWith] = useState<RegistrationValues>()
  const registering = useAction(registerMyself)
  const { run, busy } = registering
  const problem = registering.problem ?? (mergedWith ? null : (refused?.problem ?? null))
  const edit = {
    ...draft,
    saved,
    base: [mergedWith, opened].find((values) => values?.version === version),
    rebase(values: RegistrationValues, base: RegistrationValues) {
      draft.change(values)
      setMergedWith(base)
    },
  }
  const labels: ConflictLabels<RegistrationValues> = {
    reason: { type: 'one of', label: t('mobile.floating.form.reason'), options: floatReasons },
    going: {
      label: t('mobile.floating.form.where'),
      format: ({ name, place, unit, fixed }) =>
        [name, place, unit, t(fixed ? 'mobile.floating.form.fixedYes' : 'mobile.floating.form.fixedNo')].join(' '),
    },
    outOn: t('mobile.floating.form.outOn'),
    backOn: t('mobile.floating.form.backOn'),
    contactId: {
      label: t('mobile.floating.form.contact'),
      format: (chosen) => my.contacts.find(({ memberId }) => memberId === chosen)?.name ?? '',
    },
  }
  const expectedBackOn = backOn === '' ? null : backOn

  async function send() {
    const body = {
      reason,
      destination: toDestination(going),
      outOn,
      expectedBackOn,
      contactId: contactId === '' ? null : contactId,
      note: before?.note ?? '',
      version,
    }
    await run({ params: { registrationId: id }, body })
    draft.clear()
    onDone()
  }

  return (
    <Form
      aria-label={t('mobile.floating.title')}
      answers={edit}
      conflictLabels={labels}
      errorFields={inlineErrorPaths}
      action={{ busy, problem }}
      ready={going.code !== '' && outOn !== ''}
      submitLabel={t(before === undefined ? 'mobile.floating.form.send' : 'mobile.floating.form.change')}
      extra={
        <p className="note">
          {t(going.code === '' ? 'mobile.floating.form.missing' : 'mobile.floating.form.seenBy', { branch: my.homeName })}
        </p>
      }
      onSend={send}
    >
      <section className="card">
        <Choice
          label={t('mobile.floating.form.reason')}
          value={reason}
          options={floatReasons.map((value) => ({ value, name: t(floatReasons.words[value]) }))}
          onChange={(next) => draft.change({ reason: next })}
        />
        <DestinationFields going={going} problem={problem} onChange={(next) => draft.change({ going: next })} />
      </section>
      <section className="card">
        <div className="pair">
          <Field label={t('mobile.floating.form.outOn')} error={problem?.of('body.outOn')}>
            {(attributes) => (
              <input {...attributes} type="date" value={outOn} onChange={(event) => draft.change({ outOn: event.target.value })} />
            )}
          </Field>
          <Field label={t('mobile.floating.form.backOn')} error={problem?.of('body.expectedBackOn')}>
            {(attributes) => (
              <input
                {...attributes}
                type="date"
                min={outOn}
                value={backOn}
                onChange={(event) => draft.change({ backOn: event.target.value })}
              />
            )}
          </Field>
        </div>
        <p className="note">{t('mobile.floating.form.backHint')}</p>
        <Field label={t('mobile.floating.form.contact')} hint={t('mobile.floating.form.contactHint')} error={problem?.of('body.contactId')}>
          {(attributes) => (
            <PersonSelect
              {...attributes}
              none={t('mobile.floating.form.contactNone')}
              people={my.contacts}
              value={contactId}
              onChange={(next) => draft.change({ contactId: next })}
            />
          )}
        </Field>
      </section>
      {outOn !== '' && <AdviceCard outOn={outOn} expectedBackOn={expectedBackOn} fixed={going.fixed} />}
    </Form>
  )
}

/** Shows the rules' advice for the current form values. */
function AdviceCard(departure: Parameters<typeof departureAdvice>[0]) {
  const t = useT()
  const localize = useLocalize()
  const [isRuleOpen, setRuleOpen] = useState(false)
  const { me } = useSession()
  const { advice, ruleId, sentence } = departureAdvice(departure, me.member?.county ?? '')
  return (
    <section className="card ok-edge" aria-live="polite" aria-label={t('mobile.floating.advice.title')}>
      <div className="apart">
        <b>{t(`mobile.floating.advice.${advice}`)}</b>
        <button type="button" className="text" onClick={() => setRuleOpen(true)}>
          {t('mobile.duty.why')}
        </button>
      </div>
      <p className="quiet">{localize(sentence)}</p>
      {isRuleOpen && <RuleSheet ruleId={ruleId} sentence={sentence} onClose={() => setRuleOpen(false)} />}
    </section>
  )
}
