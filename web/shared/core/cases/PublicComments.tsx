/** Lists the public comments on a published case, each with its reply. */
import { listShown } from '#contract/core/publicCases'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'

export function PublicComments({ about, className }: { about: string; className: string }) {
  const t = useT()
  const language = useLanguage()
  const comments = useOperation(listShown, { query: { about, limit: 50 } }).data?.items ?? []
  return comments.map(({ id, words, said, organisationName, on }) => {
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
        <p className="quiet">{[organisationName, formatDate(on, language)].join(' · ')}</p>
      </article>
    )
  })
}
