/** The card of a running tour: who the visitor is, what to do, and 下一步. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { saveLocal } from '../../device.ts'
import { useT } from '../../i18n.ts'
import { loadPosition, type Position } from './position.ts'
import { useTour } from './useTour.ts'
import '../guideTranslations.ts'
import '../translations.ts'
import './tours.css'

export function TourGuide(): ReactNode {
  const [start, setStart] = useState(loadPosition)
  useEffect(() => {
    if (start === undefined) saveLocal('tour', null)
  }, [start])
  useEffect(() => {
    const end = (): void => setStart(undefined)
    addEventListener('signout', end)
    return () => removeEventListener('signout', end)
  }, [])
  return start && <TourCard start={start} onEnd={() => setStart(undefined)} />
}

/** The card's usual corner of a wide window, in CSS pixels. */
const corner = { width: 380, height: 360 }

/** Checks whether the card would cover the start of its target. */
function isInCorner(target: HTMLElement): boolean {
  const { left, width, top } = target.getBoundingClientRect()
  return left + width / 2 < corner.width && top > innerHeight - corner.height
}

function showOtherTours(): void {
  saveLocal('tour', null)
  location.assign('/portal#tours')
}

function TourCard({ start, onEnd }: { start: Position; onEnd: () => void }): ReactNode {
  const t = useT()
  const { step, number, total, person, nextPerson, status, target, dialog, error, isSignedOut, mustReturn, next, reopen, restart } =
    useTour(start)
  const nextButton = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    document.documentElement.toggleAttribute('data-touring', true)
    return () => document.documentElement.removeAttribute('data-touring')
  }, [])
  // Enter then leads through the whole tour.
  useEffect(() => {
    if (target) nextButton.current?.focus({ preventScroll: true })
  }, [target])
  const isLast = number === total
  // The last text claims a result, so it is shown only beside that result.
  const lacksResult = isLast && !target
  const problem = isSignedOut ? 'signedOut' : lacksResult ? status !== 'waiting' && 'noResult' : status === 'missing' && 'missing'
  const text = lacksResult ? 'shared.loading' : step.text
  const hint = step.kind === 'click' ? !mustReturn && (target ? 'click' : 'wait') : nextPerson && 'switch'
  const action = isLast ? 'finish' : mustReturn ? 'reopen' : problem ? 'skip' : 'next'
  const exit = problem === 'noResult' ? 'restart' : isLast ? 'others' : 'end'
  const isDisabled = status === 'waiting' && !isLast
  const card = (
    <section className="tour-guide" aria-label={t('demoGuide.guide')} data-status={status} data-moved={target && isInCorner(target)}>
      <details open>
        <summary>{t('demoGuide.progress', { title: t(`demo.tours.${start.tour}.title`), step: number, total })}</summary>
        <div aria-live="polite">
          <p>
            <b>{person?.name}</b> {t(problem ? `demoGuide.hints.${problem}` : text)}
          </p>
          {hint && !problem && <small>{t(`demoGuide.hints.${hint}`, { name: nextPerson?.name })}</small>}
        </div>
        {error && <p role="alert">{error}</p>}
        <footer>
          <button type="button" onClick={{ restart, others: showOtherTours, end: onEnd }[exit]}>
            {t(`demoGuide.${exit}`)}
          </button>
          {(status === 'missing' || status === 'left') && !mustReturn && (
            <button type="button" onClick={reopen}>
              {t('demoGuide.reopen')}
            </button>
          )}
          <button
            ref={nextButton}
            type="button"
            aria-disabled={isDisabled}
            // The second click of a double click would pass a step unseen.
            onClick={({ detail }) => !isDisabled && detail !== 2 && (isLast ? onEnd : next)()}
          >
            {t(`demoGuide.${action}`)}
          </button>
        </footer>
      </details>
    </section>
  )
  // A modal dialog disables everything outside it.
  return dialog ? createPortal(card, dialog) : card
}
