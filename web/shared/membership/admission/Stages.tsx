/** Admission components for both the branch and the applicant: the next step with its dates, and the list of 25 steps. */
import { stepMarks } from '#contract/membership/admission'
import { useT } from '../../i18n.ts'
import { type Admission, dayShown, stepInWords } from './translations.ts'

export function NextStep({ next }: { next: NonNullable<Admission['next']> }) {
  const t = useT()
  const { by, earliest, latest, ahead, late } = next
  return (
    <>
      <h2>
        {stepInWords(next)} {late && <span className="flag late">{t('shared.turn.late')}</span>}
      </h2>
      <p>{t('admission.byWhom', { by })}</p>
      {earliest !== null && (
        <p>
          <b>{t('admission.from', { day: dayShown(earliest.day) })}</b>
          <br />
          <span className="quiet">{t(earliest.sentence)}</span>
        </p>
      )}
      {latest !== null && (
        <p>
          <b>{t('admission.until', { day: dayShown(latest.day) })}</b>
          <br />
          <span className="quiet">{t(latest.sentence)}</span>
        </p>
      )}
      {ahead !== null && <p>{t(ahead)}</p>}
    </>
  )
}

/** Lists the steps by stage, with the current stage expanded. */
export function Stages({ stages }: Pick<Admission, 'stages'>) {
  const t = useT()
  return (
    <section className="admission-part">
      <h2>{t('admission.way')}</h2>
      <div>
        {stages.map(({ words, steps }) => (
          <details key={words.zh} open={steps.some(({ stands }) => stands === 'NOW')}>
            <summary>
              {t(words)} {steps.filter(({ stands }) => stands === 'DONE').length}/{steps.length}
            </summary>
            <ol className="admission-lines">
              {steps.map(({ number, words: step, stands, on }) => (
                <li key={number} data-stands={stands}>
                  <span>
                    {number}. {t(step)}
                  </span>
                  <span>{on === null ? t(stepMarks.words[stands]) : dayShown(on)}</span>
                </li>
              ))}
            </ol>
          </details>
        ))}
      </div>
    </section>
  )
}
