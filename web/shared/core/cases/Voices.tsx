/** Lists the public comments on a published case, each with its reply. */
import { listShown } from '#contract/core/publicCases'
import { showDay } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'

export function Voices({ about, className }: { about: string; className: string }) {
  const t = useT()
  const language = useLanguage()
  const voices = useOperation(listShown, { query: { about, limit: 50 } }).data?.items ?? []
  return voices.map(({ id, words, said, organisationName, on }) => {
    const [first, ...answers] = Object.values(said).filter((value) => typeof value === 'string')
    return (
      <article key={id} className={className} aria-label={t(words)}>
        <p>
          <b>
            <q>{first}</q>
          </b>
        </p>
        {answers.map((answer) => (
          <p key={answer}>{answer}</p>
        ))}
        <p className="quiet">{[organisationName, showDay(on, language)].join(' · ')}</p>
      </article>
    )
  })
}
