/** Corrects 党费交至 of the transfer letter with which a member arrived. */
import { putLetterCorrection } from '#contract/membership/dues'
import { monthAfter } from '#rules'
import { call } from '../../client.ts'
import { useT } from '../../i18n.ts'
import { useFormValues } from '../../questions.ts'
import type { Account } from './Account.tsx'
import { monthOptions } from './ledger.ts'
import { Collapsible, DuesField, DuesForm } from './parts.tsx'
import { months } from './translations.ts'

interface FormProps {
  params: { organisationId: string; memberId: string }
  letter: NonNullable<Account['letter']>
  onDone: () => void
}

export function LetterCorrection({ account: { memberId, letter }, organisationId }: { account: Account; organisationId: string }) {
  const t = useT()
  if (letter === undefined) return null
  return (
    <Collapsible title={t('dues.letter.correct')}>
      {(close) => <LetterCorrectionForm params={{ organisationId, memberId }} letter={letter} onDone={close} />}
    </Collapsible>
  )
}

function LetterCorrectionForm({ params, letter, onDone }: FormProps) {
  const t = useT()
  const edit = useFormValues({
    paidUntil: letter.paidUntil,
    laterFrom: letter.later?.from ?? '',
    laterUntil: letter.later?.until ?? '',
    version: letter.version,
  })
  const { paidUntil, laterFrom, laterUntil, version } = edit.value
  const format = (month: string) => (month ? months(month) : t('dues.letter.noLater'))
  const labels = {
    paidUntil: { label: t('dues.letter.paidUntil'), format },
    laterFrom: { label: t('dues.letter.laterFrom'), format },
    laterUntil: { label: t('dues.letter.laterUntil'), format },
  }
  // At least one month of arrears lies between the two.
  const from = laterFrom > monthAfter(paidUntil) ? laterFrom : ''
  const later = from === '' ? null : { from, until: laterUntil < from ? from : laterUntil }
  const last = monthAfter(letter.later?.until ?? letter.paidUntil, 12)
  const isChanged = paidUntil !== letter.paidUntil || later?.from !== letter.later?.from || later?.until !== letter.later?.until
  const send = (field: (name: string) => string) =>
    call(putLetterCorrection, { params, body: { paidUntil, later, reason: field('reason'), version } })
  const effect =
    later === null
      ? t('dues.letter.effect', { month: months(paidUntil) })
      : t('dues.letter.effectWithArrears', {
          months: months(monthAfter(paidUntil), monthAfter(later.from, -1)),
          month: months(later.until),
        })
  return (
    <DuesForm act={t('dues.write')} ready={isChanged} conflict={{ edit, labels }} send={send} onDone={onDone}>
      <DuesField
        label={labels.paidUntil.label}
        name="paidUntil"
        value={paidUntil}
        onChange={(month) => edit.change({ paidUntil: month })}
        options={monthOptions(monthAfter(letter.paidUntil, -60), last)}
      />
      <DuesField
        label={labels.laterFrom.label}
        name="later.from"
        optional
        value={from}
        onChange={(month) => edit.change({ laterFrom: month })}
        options={[['', t('dues.letter.noLater')], ...monthOptions(monthAfter(paidUntil, 2), last)]}
      />
      {later && (
        <DuesField
          label={labels.laterUntil.label}
          name="later.until"
          value={later.until}
          onChange={(month) => edit.change({ laterUntil: month })}
          options={monthOptions(later.from, last)}
        />
      )}
      <p className="wait">{effect}</p>
      <DuesField label={t('dues.letter.reason')} name="reason" />
    </DuesForm>
  )
}
