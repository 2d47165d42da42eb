/** The application form at the counter. It is prefilled from the visitor's earlier forms, or from a rejected application. */
import { Button } from 'antd'
import { useState } from 'react'
import type { Answers } from '#procedures'
import { Problem } from '../../../../shared/client.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import type { Told } from '../../../../shared/offline/exchange.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { AreaField } from '../../../party-life/floating/AreaField.tsx'
import { TakenAlready } from './AtOthers.tsx'
import type { Kit, Offered, Place } from './kit.ts'
import { applicantIn, isOther } from './person.ts'
import { Questions } from './Questions.tsx'
import { openingIn } from './slips.ts'
import type { Opening } from './taking.ts'
import type { Desk } from './useDesk.ts'

/** A partly completed form. It survives a reload. */
export interface Filling {
  code: string
  answers: Answers
  areaCode: string | undefined
  /** Keys of the prefilled questions, which Enter skips. May include `areaCode`. */
  known: readonly string[]
  /** Id of the rejected case that this form corrects. */
  corrects?: string
}

/** Merges new answers. If the applicant changes, drops the previous applicant's prefilled answers, especially the bank account. */
function changed(filling: Filling, part: Answers, applicant = ''): Filling {
  const { answers, known } = filling
  if (!isOther(part[applicant], answers[applicant])) return { ...filling, answers: { ...answers, ...part } }
  const own = Object.entries(answers).filter(([key]) => !known.includes(key))
  return { ...filling, known: [], answers: { ...Object.fromEntries(own), ...part } }
}

interface ApplyingProps {
  desk: Desk
  kit: Kit
  offered: Offered
  filling: Filling
  onFilling: (change: (now: Filling) => Filling) => void
  onTaken: (opening: Opening) => void
  onLeave: () => void
}

export function Applying({ desk, kit, offered, filling, onFilling, onTaken, onLeave }: ApplyingProps) {
  const t = useT()
  const localize = useLocalize()
  const { code, version, form } = offered
  const { answers, areaCode, known, corrects } = filling
  const refused = desk.taken.find(({ caseId }) => caseId === corrects)?.refused
  const [sure, setSure] = useState(false)
  const taking = useAsyncAction(async (said: Answers) => {
    const why = refused?.receipt.problem ?? undefined
    const opening = await desk.number(
      { procedure: code, version, areaCode, answers: said },
      refused && why && { opening: openingIn(refused.act), why },
    )
    onFilling((now) => ({ ...now, corrects: opening.params.caseId }))
    await desk.open(opening, offered)
    onTaken(opening)
  })
  const problemOf = ({ receipt: { problem } }: Told) =>
    problem && new Problem(problem.code, problem.status, localize(problem.title), problem.fields)
  const [first] = useState(() => (refused === undefined ? null : problemOf(refused)))
  const problem = taking.problem ?? first
  return (
    <section aria-label={localize(offered.words)}>
      <div>
        <h2 className="title">{localize(offered.words)}</h2>
        <p className="quiet">{localize(offered.about)}</p>
      </div>
      <TakenAlready desk={desk} code={code} answers={answers} />
      <Questions
        code={code}
        form={form}
        answers={answers}
        onChange={(part) => onFilling((now) => changed(now, part, applicantIn(form)))}
        known={known}
        act={t(refused === undefined ? 'console.cases.receive' : 'counter.again')}
        busy={taking.busy}
        problem={problem}
        onSend={(said) => void (areaCode !== undefined && taking.run(said).catch(() => {}))}
        renderSecond={(tried) => (
          <div data-known={known.includes('areaCode') ? '' : undefined}>
            <Where
              places={kit.places}
              code={areaCode}
              wrong={tried && areaCode === undefined ? t('console.cases.placeMissing') : problem?.of('body.areaCode')}
              onCode={(chosen) => onFilling((now) => ({ ...now, areaCode: chosen }))}
            />
          </div>
        )}
      >
        <Button onClick={onLeave}>
          {t('counter.back')} <kbd aria-hidden>Esc</kbd>
        </Button>
        {refused !== undefined && (
          <Button type="link" danger={sure} onClick={() => (sure ? void desk.giveUp(corrects ?? '').then(onLeave) : setSure(true))}>
            {t(sure ? 'counter.giveUpSure' : 'counter.giveUp')}
          </Button>
        )}
      </Questions>
    </section>
  )
}

interface WhereProps {
  places: readonly Place[]
  code: string | undefined
  wrong: string | undefined
  onCode: (code: string | undefined) => void
}

/** Selects the applicant's area. A digit selects a nearby area, which covers most visitors. Searching other areas needs a network. */
function Where({ places, code, wrong, onCode }: WhereProps) {
  const t = useT()
  const isNear = places.some((place) => place.code === code)
  return (
    <div className="counter-card">
      <Field label={t('console.cases.place')} wrong={wrong}>
        <select className="choice" data-stop="" value={isNear ? code : ''} onChange={({ target }) => onCode(target.value || undefined)}>
          {places.map((place, n) => (
            <option key={place.code} value={place.code}>
              {n + 1} {place.name}
            </option>
          ))}
          <option value="">0 {t('counter.elsewhere')}</option>
        </select>
      </Field>
      {!isNear && (
        <div data-stop="">
          <Field label={t('counter.elsewhere')}>
            <AreaField onlyHere code={code ?? null} onArea={(area) => onCode(area?.code)} />
          </Field>
        </div>
      )}
    </div>
  )
}
