/**
 * Complaint about a person (检举控告). Only the discipline office receives it. The investigation's findings are not stored on the platform.
 * Source: 信访工作条例 30.
 */
import { procedure } from '../engine/procedure.ts'
import { reporterFields } from './report.ts'

export const complaint = procedure({
  code: 'complaint',
  version: 1,
  words: { zh: '检举控告', en: 'Complaint about a person' },
  about: {
    zh: '只有纪委监委看得到，不会转给被反映的人。',
    en: 'Only the discipline office reads it; it is never passed to whom it is about.',
  },
  basis: 'PET-NO-LEAK',
  sealed: true,
  confided: 'DISCIPLINE',
  watchedBy: 'above',
  sides: { office: { may: 'take:case', whose: 'office' }, above: { may: 'take:case', whose: 'above' }, reporter: 'applicant' },
  forms: {
    complaint: {
      ...reporterFields,
      village: { words: { zh: '村（社区）', en: 'Village or community' }, type: 'text', brought: true },
      office: { words: { zh: '受理机关', en: 'Received by' }, type: 'entry', brought: true },
      above: { words: { zh: '逾期督办', en: 'Hears of delay' }, type: 'entry', brought: true },
    },
    thing: {
      thing: {
        words: {
          zh: '要办的是什么事？重新写一遍，不写任何人；原话、照片和录音不会转出',
          en: 'What is to be seen to? Write it anew, naming nobody; their words, photos and voice stay here',
        },
        short: { zh: '转交的事', en: 'Passed on' },
        type: 'text',
      },
    },
    answer: {
      note: {
        words: { zh: '怎么答复反映人？不写核查细节', en: 'What are they told? No details of the inquiry' },
        short: { zh: '答复', en: 'Answer' },
        type: 'text',
      },
    },
  },
  opens: { by: 'reporter', form: 'complaint', state: 'NEW' },
  states: {
    NEW: { words: { zh: '纪委监委已收到', en: 'Received by the discipline office' }, within: 'COMPLAINT-TIMES.accept' },
    ACCEPTED: { words: { zh: '已受理', en: 'Accepted' }, within: 'COMPLAINT-TIMES.answer' },
    ANSWERED: { words: { zh: '已答复', en: 'Answered' }, end: 'done' },
    ELSEWHERE: { words: { zh: '不属受理范围', en: 'Not for this office' }, end: 'refused' },
  },
  steps: {
    accept: { words: { zh: '受理', en: 'Accept' }, from: 'NEW', by: 'office', to: 'ACCEPTED' },
    elsewhere: {
      words: { zh: '不属受理范围，告知找谁', en: 'Not for us: say where to go' },
      from: 'NEW',
      by: 'office',
      to: 'ELSEWHERE',
      form: 'answer',
    },
    toCentre: {
      words: { zh: '不是反映人的，转受理中心', en: 'Not about a person: to the centre' },
      from: 'NEW',
      by: 'office',
      to: 'ELSEWHERE',
      form: 'thing',
      anytime: true,
    },
    answer: { words: { zh: '答复', en: 'Answer' }, from: 'ACCEPTED', by: 'office', to: 'ANSWERED', form: 'answer' },
  },
  whole: [],
})
