/** Formula input. Highlights the position of an error or describes a valid formula, and lists the facts that the user can insert. */
import { useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { facts, factsIn, factTopics, factWords, formulaFromChinese, formulaToChinese } from '#contract/appraisal/facts'
import { formulaInWords } from '../../../../shared/appraisal/assessments/assessed/translations.ts'
import { dynamicKey, useLanguage, useT } from '../../../../shared/i18n.ts'
import type { Fault, Indicator } from './edit.ts'

interface Props {
  indicator: Indicator
  fault: Fault | undefined
  onChange: (formula: string | undefined) => void
}

export function FormulaField({ indicator: { kind, formula = '' }, fault, onChange }: Props) {
  const [t, id] = [useT(), useId()]
  const field = useRef<HTMLTextAreaElement>(null)
  const [span, used] = [fault?.span, factsIn(formula)]
  const isChinese = useLanguage() === 'zh'
  const display = (part: string): string => (isChinese ? formulaToChinese(part) : part)
  // The text stays as typed, so that the caret does not jump.
  const [typed, setTyped] = useState('')
  const text = formulaFromChinese(typed) === formula ? typed : display(formula)
  function changeText(value: string) {
    setTyped(value)
    onChange(value === '' ? undefined : formulaFromChinese(value))
  }
  /** Replaces the selected text with a fact name. */
  function insertFact(name: string) {
    const { selectionStart: from = text.length, selectionEnd: to = from } = field.current ?? {}
    const before = `${text.slice(0, from).replace(/[^\s(]$/, '$& ')}${display(name)}`
    flushSync(() => changeText(before + text.slice(to)))
    field.current?.focus()
    field.current?.setSelectionRange(before.length, before.length)
  }
  return (
    <div className="field formula">
      <label htmlFor={id}>{t('schemes.edit.formula')}</label>
      <textarea
        id={id}
        ref={field}
        rows={2}
        // One over the limit, so that a longer text fails validation instead of being silently truncated.
        maxLength={501}
        spellCheck={false}
        autoComplete="off"
        aria-invalid={fault !== undefined}
        aria-describedby={`${id}-said`}
        value={text}
        onChange={({ target }) => changeText(target.value)}
      />
      <div id={`${id}-said`} aria-live="polite">
        {span !== undefined && (
          <pre aria-hidden="true">
            {display(formula.slice(0, span.from))}
            <mark>{display(formula.slice(span.from, span.to)) || ' '}</mark>
            {display(formula.slice(span.to))}
          </pre>
        )}
        {fault === undefined ? (
          formulaInWords(formula) !== text && <p>{formulaInWords(formula)}</p>
        ) : (
          <p className="wrong">
            {span !== undefined && t('schemes.edit.atCharacter', { n: display(formula.slice(0, span.from)).length + 1 })}
            {t(fault.says)}
          </p>
        )}
        <p className="quiet">{t(dynamicKey(`schemes.edit.gives.${kind}`))}</p>
      </div>
      {factTopics.map((topic) => (
        <div key={topic} className="fact-choice" role="group" aria-label={t(factTopics.words[topic])}>
          <span className="quiet">{t(factTopics.words[topic])}</span>
          <div className="chips">
            {facts
              .filter((fact) => factWords[fact].topic === topic)
              .map((fact) => (
                <button
                  key={fact}
                  type="button"
                  className="chip"
                  data-on={used.includes(fact) ? '' : undefined}
                  onClick={() => insertFact(fact)}
                >
                  {t(factWords[fact])}
                </button>
              ))}
          </div>
        </div>
      ))}
    </div>
  )
}
