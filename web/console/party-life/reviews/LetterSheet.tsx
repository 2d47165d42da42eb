/** Printable A4 feedback letter (反馈意见书) for a member without a phone. Each view is audited. */
import { Button } from 'antd'
import { useCallback, useEffect, useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { amendedFields, grades, openPapers } from '#contract/party-life/reviews'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { useAction } from '../../../shared/query.ts'
import { Failed, Loading } from '../../../shared/states.tsx'

interface LetterSheetProps {
  organisationId: string
  year: string
  memberId: string
  onBack: () => void
}

export function LetterSheet({ organisationId, year, memberId, onBack }: LetterSheetProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { open, problem, letter } = useLetter(organisationId, year, memberId)
  const formatValue = (text: string) => {
    const grade = grades.find((one) => one === text)
    return grade === undefined ? text : t(grades.words[grade])
  }
  return (
    <div className="page stack">
      <div className="toolbar">
        <Button onClick={onBack}>{t('console.reviews.back')}</Button>
        {letter !== null && (
          <Button type="primary" onClick={printView}>
            {t('console.print')}
          </Button>
        )}
      </div>
      {letter === null ? (
        problem === null ? (
          <Loading />
        ) : (
          <Failed problem={problem} retry={open} />
        )
      ) : (
        <article className="sheet card letter-sheet">
          <h2>{t('console.reviews.letter')}</h2>
          <p>{t('console.reviews.letterTo', { name: letter.name })}</p>
          <p>
            {letter.grade === null
              ? t('console.reviews.letterNoGrade', { year })
              : t('console.reviews.letterGrade', { organisation: letter.organisationName, year, grade: t(grades.words[letter.grade]) })}
          </p>
          <h3>{t('console.reviews.letterOpinion')}</h3>
          <p className="prose">{letter.opinion}</p>
          <p>{localize(letter.peers)}</p>
          <p>{localize(letter.masses)}</p>
          {letter.amendments.map((amendment) => (
            <p key={amendment.id}>
              {t('console.reviews.letterAmended', {
                field: t(amendedFields.words[amendment.field]),
                old: formatValue(amendment.old),
                new: formatValue(amendment.new),
                reason: amendment.reason,
              })}
            </p>
          ))}
          <p className="quiet">{localize(letter.noDecision)}</p>
          <p className="letter-end">
            {letter.organisationName}
            <br />
            {formatDate(letter.closedOn, language)}
          </p>
          <p>{t('console.reviews.letterSigned')}</p>
        </article>
      )}
    </div>
  )
}

/** Loads the letter once on mount, and again only when the user retries. */
function useLetter(organisationId: string, year: string, memberId: string) {
  const t = useT()
  const purpose = t('console.reviews.purposeLetter')
  const { run, problem } = useAction(openPapers)
  const [letter, setLetter] = useState<ReturnsOf<typeof openPapers>['letter']>(null)
  const open = useCallback(() => {
    run({ params: { organisationId, year, memberId }, purpose }).then(
      (papers) => setLetter(papers.letter),
      () => {},
    )
  }, [run, organisationId, year, memberId, purpose])
  useEffect(open, [open])
  return { open, problem, letter }
}
