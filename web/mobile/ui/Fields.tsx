/** Questions as fields, each with its label above and what is wrong with the answer below. */
import type { ReactElement } from 'react'
import { type Answers, nameIn, type Question, type Questions, wrongWith } from '../../shared/questions.ts'
import { Choice } from './Choice.tsx'
import { Dictate } from './Dictate.tsx'
import { Field } from './Field.tsx'
import { OneOf } from './OneOf.tsx'

interface FieldsProps<Value> extends Answers<Value> {
  asks: Questions<Value>
  /** What is wrong with an answer, by its name in what is sent. */
  wrong?: (name: string) => string | undefined
}

export function Fields<Value extends object>({ asks, value, change, wrong = () => undefined }: FieldsProps<Value>) {
  const rows: { isShort: boolean; fields: ReactElement[] }[] = []
  for (const [name, question] of Object.entries<Question<Value> | false | undefined>(asks)) {
    if (!question) continue
    if (question.type === 'yes/no') {
      const tick = (
        <label key={name} className="tick">
          <input
            type="checkbox"
            checked={value[name as keyof Value] === true}
            onChange={({ target }) => change({ [name]: target.checked } as Partial<Value>)}
          />
          {question.label}
        </label>
      )
      rows.push({ isShort: false, fields: [tick] })
      continue
    }
    const { short: isShort = false, sentAs = name, also } = question
    const answer = (value[name as keyof Value] ?? '') as string | number
    const onAnswer = (next: string | number) => change({ [name]: next, ...also?.(String(next)) })
    const field = (
      <One key={name} question={question} value={answer} wrong={wrongWith(question, answer, wrong(sentAs))} onAnswer={onAnswer} />
    )
    const before = rows.at(-1)
    if (isShort && before?.isShort === true) before.fields.push(field)
    else rows.push({ isShort, fields: [field] })
  }
  return rows.map(({ isShort, fields }) =>
    isShort ? (
      <div key={fields[0]?.key} className={fields.length === 3 ? 'triple' : 'pair'}>
        {fields}
      </div>
    ) : (
      fields
    ),
  )
}

interface OneProps<Value> {
  question: Question<Value>
  value: string | number
  wrong: string | undefined
  onAnswer: (answer: string | number) => void
}

function One<Value>({ question, value, wrong, onAnswer }: OneProps<Value>) {
  const { label, hint, type } = question
  if (type === 'one of' && question.spread) {
    const options = question.options.map((each) => ({ value: each, name: nameIn(question, each) }))
    return <Choice label={label} value={String(value)} options={options} onChange={onAnswer} />
  }
  return (
    <>
      <Field label={label} hint={hint} wrong={wrong}>
        {(attributes) => <Control {...attributes} question={question} value={value} onAnswer={onAnswer} />}
      </Field>
      {type === 'text' && question.dictated && <Dictate onText={(text) => onAnswer(`${value}${text}`)} />}
    </>
  )
}

interface ControlProps<Value> extends Omit<OneProps<Value>, 'wrong'> {
  id: string
  'aria-invalid': boolean
  'aria-describedby': string | undefined
}

function Control<Value>({ question, value, onAnswer, ...attributes }: ControlProps<Value>) {
  const plain = { ...attributes, value, onChange: (event: { target: { value: string } }) => onAnswer(event.target.value) }
  switch (question.type) {
    case 'text':
      return question.lines === undefined ? (
        <input {...plain} maxLength={question.longest} placeholder={question.example} />
      ) : (
        <textarea {...plain} rows={question.lines} maxLength={question.longest} />
      )
    case 'digits':
      return <input {...plain} inputMode="numeric" maxLength={question.longest} />
    case 'count':
      return (
        <input
          {...plain}
          // As text, so that 012 becomes 12.
          value={String(value)}
          type="number"
          inputMode="numeric"
          min={0}
          max={question.most}
          onFocus={(event) => event.target.select()}
          onChange={(event) => onAnswer(Math.max(0, Math.trunc(Number(event.target.value))))}
        />
      )
    case 'password':
      return <input {...plain} type="password" autoComplete="new-password" maxLength={question.longest} />
    case 'day':
      return <input {...plain} type="date" />
    case 'time':
      return <input {...plain} type="time" />
    case 'one of': {
      const options = question.options.map((each) => ({ value: each, name: nameIn(question, each) }))
      return <OneOf {...attributes} none={question.none} value={String(value)} options={options} onChange={onAnswer} />
    }
    case 'own':
      return question.field
    case 'yes/no':
      return null
  }
}
