/** The member's feedback letter (反馈意见书), with the old and new value of each amendment. */
import { amendedFields, getMyLetter, grades } from '#contract/party-life/reviews'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { formatGradeOrText } from './gradeLabels.ts'

export function MyLetter({ year }: { year: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = useOperation(getMyLetter, { params: { year } })
  return (
    <Page title={t('mobile.reviews.letter.of', { year })} back="/reviews">
      <QueryBoundary request={request}>
        {(letter) => (
          <>
            <section className="card letter">
              <p className="quiet">{letter.organisationName}</p>
              <p className="lead">
                {letter.grade === null
                  ? t('mobile.reviews.letter.noGrade', { name: letter.name })
                  : t('mobile.reviews.letter.grade', { name: letter.name, grade: t(grades.words[letter.grade]) })}
              </p>
              <p className="prose">{letter.opinion}</p>
              <p className="quiet">{localize(letter.peers)}</p>
              <p className="quiet">{localize(letter.masses)}</p>
              <p className="quiet">{formatDate(letter.closedOn, language)}</p>
            </section>
            {letter.amendments.length > 0 && (
              <section aria-labelledby="amendments">
                <h2 id="amendments">{t('mobile.reviews.letter.amendments')}</h2>
                {letter.amendments.map((amendment) => (
                  <div className="card" key={amendment.id}>
                    <p>
                      {t('mobile.reviews.letter.amended', {
                        field: t(amendedFields.words[amendment.field]),
                        old: formatGradeOrText(t, amendment.old),
                        new: formatGradeOrText(t, amendment.new),
                      })}
                    </p>
                    <p className="quiet">
                      {t('mobile.reviews.letter.because', {
                        reason: amendment.reason,
                        name: amendment.byName,
                        moment: formatDateTime(amendment.at, language),
                      })}
                    </p>
                  </div>
                ))}
              </section>
            )}
            <p className="note">{localize(letter.noDecision)}</p>
            <ReadAloud text={`${letter.opinion} ${localize(letter.peers)} ${localize(letter.masses)} ${localize(letter.noDecision)}`} />
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}
