import books from './books.svg?no-inline'
import counter from './counter.svg?no-inline'
import keywords from './coverKeywords.json' with { type: 'json' }
import meeting from './meeting.svg?no-inline'
import road from './road.svg?no-inline'
import stream from './stream.svg?no-inline'
import tea from './tea.svg?no-inline'
import terraces from './terraces.svg?no-inline'
import village from './village.svg?no-inline'
import './cover.css'

const pictures: Record<string, string> = { books, counter, meeting, road, stream, tea, terraces, village }
const landscapes = [terraces, tea, stream, village, road]

/** The first match in `coverKeywords.json` wins, so specific subjects come before general ones there. */
function pickPicture(title: string): string | undefined {
  const hash = Array.from(title).reduce((sum, letter) => sum + letter.charCodeAt(0), 0)
  const [name = ''] = Object.entries(keywords).find(([, words]) => words.some((word) => title.includes(word))) ?? []
  return pictures[name] ?? landscapes[hash % landscapes.length]
}

/** A decorative default cover, always the same for one title. It is 16:9 and as wide as its parent, unless `className` sizes it. */
export function Cover({ title, className = '' }: { title: string; className?: string }) {
  return <img className={`illustration ${className}`} src={pickPicture(title)} alt="" width={640} height={360} loading="lazy" />
}
