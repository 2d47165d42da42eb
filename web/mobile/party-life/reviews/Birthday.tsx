/** Personal card for the anniversary of joining the party (政治生日), with the text of the oath. */
import { useState } from 'react'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { BottomSheet } from '../../ui/BottomSheet.tsx'
import type { MemberYear } from './model.ts'

/** @param soon true if the anniversary is in the current month */
export function Birthday({ birthday, soon }: { birthday: NonNullable<MemberYear['birthday']>; soon: boolean }) {
  const t = useT()
  const language = useLanguage()
  const [reading, setReading] = useState(false)
  const { joinedOn, day, years } = birthday
  const joined = formatDate(joinedOn, language)
  return (
    <section className="card" aria-labelledby="birthday">
      <h2 id="birthday">{t('mobile.reviews.birthday.title')}</h2>
      <p className="lead">
        {soon ? t('mobile.reviews.birthday.now', { count: years }) : t('mobile.reviews.birthday.next', { day: formatDate(day, language) })}
      </p>
      <p className="quiet">{t('mobile.reviews.birthday.joined', { day: joined })}</p>
      <button type="button" className="text" onClick={() => setReading(true)}>
        {t('mobile.reviews.birthday.read')}
      </button>
      {reading && (
        <BottomSheet title={t('mobile.reviews.birthday.oathTitle')} onClose={() => setReading(false)}>
          <p className="oath">{t('mobile.reviews.birthday.oath')}</p>
          <ReadAloud text={t('mobile.reviews.birthday.oath')} />
        </BottomSheet>
      )}
    </section>
  )
}
