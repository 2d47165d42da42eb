import { Checkbox } from 'antd'
import type { ReactElement } from 'react'
import { type BankQuestion, putBankQuestion, questionUsages } from '#contract/party-life/questionbank'
import { isChoice, optionLetters, questionTypes } from '#contract/party-life/quiz'
import { useT } from '../../../shared/i18n.ts'
import '../../../shared/party-life/questionbank/translations.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'

interface QuestionFormProps {
  params: { organisationId: string; questionId: string }
  stored: BankQuestion | undefined
  onClose: () => void
}

const linesOf = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || [])

export function QuestionForm({ params, stored, onClose }: QuestionFormProps): ReactElement {
  const t = useT()
  const saving = useAction(putBankQuestion)
  const draft = useDraft(`question.${params.questionId}`, {
    type: stored?.type ?? 'SINGLE',
    usage: stored?.usage ?? 'PRACTICE',
    topic: stored?.topic ?? '',
    stem: stored?.stem ?? '',
    options: stored?.options.join('\n') ?? '',
    /** One letter or blank per line, or the model answer. */
    key: stored?.key.join('\n').replaceAll(stored.type === 'FILL_IN' ? '|' : ' / ', ' / ') ?? '',
    explanation: stored?.explanation ?? '',
    isRetired: stored?.isRetired ?? false,
    version: stored?.version,
  })
  const { type, options, key } = draft.value
  const choices = type === 'TRUE_FALSE' ? [t('quiz.true'), t('quiz.false')] : linesOf(options).map((_, n) => optionLetters.charAt(n))
  const boxes = (
    <Checkbox.Group
      aria-label={t('bank.key')}
      options={choices.map((label, n) => ({ label, value: optionLetters.charAt(n) }))}
      value={linesOf(key)}
      onChange={(letters) => draft.change({ key: (type === 'MULTIPLE' ? letters : letters.filter((letter) => letter !== key)).join('\n') })}
    />
  )
  const toKey = (): string[] => {
    if (type === 'ESSAY') return key.trim() === '' ? [] : [key.trim()]
    // A slash between digits, as in 2/3, belongs to the answer.
    return linesOf(key).map((line) => line.replaceAll(/\s+\/\s+|(?<!\d)\/|\/(?!\d)/g, '|'))
  }
  return (
    <Form
      draft={draft}
      fields={{
        type: stored === undefined && { type: 'one of', label: t('bank.type'), options: questionTypes, also: () => ({ key: '' }) },
        usage: stored === undefined && { type: 'one of', label: t('bank.usage'), hint: t('bank.usageHint'), options: questionUsages },
        stem: { type: 'text', label: t('bank.stem'), longest: 2000, lines: 3, wide: true },
        options: isChoice(type) && {
          type: 'text',
          label: t('bank.options'),
          hint: t('bank.optionsHint'),
          longest: 5000,
          lines: 4,
          wide: true,
        },
        key:
          type === 'FILL_IN' || type === 'ESSAY'
            ? {
                type: 'text',
                label: t(type === 'ESSAY' ? 'bank.modelAnswer' : 'bank.key'),
                hint: type === 'FILL_IN' && t('bank.blanksHint'),
                longest: 2000,
                lines: 2,
                wide: true,
              }
            : { type: 'own', label: t('bank.key'), field: boxes, wide: true },
        explanation: { type: 'text', label: t('bank.explanation'), longest: 2000, lines: 2, wide: true },
        topic: { type: 'text', label: t('bank.topic'), longest: 40 },
        isRetired: stored !== undefined && { type: 'yes/no', label: t('bank.retire') },
      }}
      conflictLabels={
        type === 'TRUE_FALSE'
          ? { key: { label: t('bank.key'), format: (letter) => (letter && choices[optionLetters.indexOf(letter)]) ?? '' } }
          : {}
      }
      action={saving}
      onSend={(values) => saving.run({ params, body: { ...values, options: isChoice(type) ? linesOf(options) : [], key: toKey() } })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('bank.save')}
    >
      {stored && <p className="quiet">{t('bank.editHint')}</p>}
    </Form>
  )
}
