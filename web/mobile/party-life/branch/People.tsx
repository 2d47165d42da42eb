import { useState } from 'react'
import { useT } from '../../../shared/i18n.ts'

interface PeopleProps {
  title: string
  people: readonly { memberId: string; name: string; note: string }[]
}

const foldedCount = 12

/** A grid of names, each under its first character. A long list is folded. */
export function People({ title, people }: PeopleProps) {
  const t = useT()
  const [limit, setLimit] = useState(foldedCount)
  if (people.length === 0) return null
  return (
    <section>
      <h2>{title}</h2>
      <ul className="card branch-people">
        {people.slice(0, limit).map(({ memberId, name, note }) => (
          <li key={memberId + note}>
            <b aria-hidden="true">{Array.from(name)[0]}</b>
            {name}
            {note !== '' && <small>{note}</small>}
          </li>
        ))}
      </ul>
      {people.length > limit && (
        <button type="button" className="text more" onClick={() => setLimit(Infinity)}>
          {t('branch.allMembers', { count: people.length })}
        </button>
      )}
    </section>
  )
}
