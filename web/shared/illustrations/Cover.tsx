import books from './books.svg?no-inline'
import counter from './counter.svg?no-inline'
import meeting from './meeting.svg?no-inline'
import road from './road.svg?no-inline'
import stream from './stream.svg?no-inline'
import tea from './tea.svg?no-inline'
import terraces from './terraces.svg?no-inline'
import village from './village.svg?no-inline'
import './cover.css'

/** The first match wins, so specific subjects come before general ones. */
const picturesByKeyword: [RegExp, string][] = [
  [/茶|咖啡|种植|果/, tea],
  [/边境|守边|界碑|界河|河道|饮水|跨省|汛/, stream],
  [/路|交通|外出|流动|务工/, road],
  [/田|粮|农|产业|振兴/, terraces],
  [/服务|办事|医保|养老|补贴|低保/, counter],
  [/会议|支部|大会|一课|选举|评议|党务/, meeting],
  [/党章|条例|党课|党史|纪律|党费|理论/, books],
  [/环境|村务|志愿|党日/, village],
]
const landscapes = [terraces, tea, stream, village, road]

function pickPicture(title: string): string | undefined {
  const hash = Array.from(title).reduce((sum, letter) => sum + letter.charCodeAt(0), 0)
  return picturesByKeyword.find(([keywords]) => keywords.test(title))?.[1] ?? landscapes[hash % landscapes.length]
}

/** A decorative default cover, always the same for one title. It is 16:9 and as wide as its parent, unless `className` sizes it. */
export function Cover({ title, className = '' }: { title: string; className?: string }) {
  return <img className={`illustration ${className}`} src={pickPicture(title)} alt="" width={640} height={360} loading="lazy" />
}
