/** The tracks (专项) of 兴滇英才支持计划: ten for individuals in three levels, and one for teams. Source: 实施办法 (云党人才〔2022〕1号). */
import type { LocalizedText } from '#rules'
import { say } from '../engine/procedure.ts'

export interface Track {
  words: LocalizedText
  /** Level 1 is the highest. Null for teams. */
  level: 1 | 2 | 3 | null
  /** The support period. */
  term: 'TALENT-TERM.full' | 'TALENT-TERM.short'
  /** Applications go to the responsible department instead of this platform. */
  elsewhere?: true
}

const [full, short] = ['TALENT-TERM.full', 'TALENT-TERM.short'] as const

export const tracks: Readonly<Record<string, Track>> = {
  LEADER: { words: say('科技领军人才', 'Leader in science and technology'), level: 1, term: full },
  SCHOLAR: { words: say('云岭学者', 'Yunling scholar'), level: 1, term: full },
  FOREIGN: { words: say('高端外国专家', 'Foreign expert'), level: 2, term: short, elsewhere: true },
  INDUSTRY: { words: say('产业创新人才', 'Innovator in industry'), level: 2, term: full, elsewhere: true },
  CRAFT: { words: say('首席技师', 'Chief technician'), level: 2, term: full },
  TEACHER: { words: say('教学名师', 'Teacher'), level: 2, term: full },
  DOCTOR: { words: say('名医', 'Doctor'), level: 2, term: full },
  CULTURE: { words: say('文化名家', 'Culture'), level: 2, term: full },
  FOUNDER: { words: say('创业人才', 'Founder'), level: 2, term: full, elsewhere: true },
  YOUNG: { words: say('青年人才', 'Young talent'), level: 3, term: full },
  TEAM: { words: say('创新团队', 'Team of innovators'), level: null, term: short, elsewhere: true },
}

/** Field options for the tracks that accept applications on this platform. All have the full support period. */
export const trackOptions: Readonly<Record<string, LocalizedText>> = Object.fromEntries(
  Object.entries(tracks).flatMap(([code, { words, elsewhere }]) => (elsewhere === true ? [] : [[code, words]])),
)
