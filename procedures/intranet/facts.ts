/**
 * The fields of each kind of fact in a personnel file, apart from its start and end dates. They are defined as forms to reuse the
 * components and validation of cases.
 */
import { ethnicities } from '#contract/codes'
import { type FactKind, levels } from '#contract/intranet/personnel'
import { grades } from '#rules/grades'
import type { CompiledCondition } from '../engine/compiledCondition.ts'
import { type Field, type Form, say } from '../engine/procedure.ts'

type Asked = Field<CompiledCondition>
const optional = { optional: true } as const
const text = (zh: string, en: string, more: Partial<Asked> = {}): Asked => ({ words: say(zh, en), type: 'text', ...more })
const past = (zh: string, en: string, more: Partial<Asked> = {}): Asked => ({ words: say(zh, en), type: 'day', lies: 'back', ...more })
const oneOf = (zh: string, en: string, options: NonNullable<Asked['options']>, more: Partial<Asked> = {}): Asked => ({
  words: say(zh, en),
  type: 'one of',
  options,
  ...more,
})
const paper = text('文号', 'Number of the paper', optional)

export const factForms: Readonly<Record<FactKind, Form<CompiledCondition>>> = {
  PARTICULARS: {
    bornOn: past('出生日期', 'Born on'),
    ethnicity: oneOf('民族', 'Ethnicity', ethnicities.words),
    nativePlace: text('籍贯', 'Native place', optional),
    birthPlace: text('出生地', 'Place of birth', optional),
    joinedOn: past('入党时间', 'Joined the party on', optional),
    workingSince: past('参加工作时间', 'Began to work on', optional),
    health: text('健康状况', 'Health', optional),
    title: text('专业技术职务', 'Professional title', optional),
    expertise: text('熟悉专业有何专长', 'Expertise', optional),
  },
  OFFICE: {
    title: text('单位及职务', 'Unit and office'),
    level: oneOf('职务层次', 'Level', levels.words),
    trialUntil: { words: say('试用期到', 'On probation until'), type: 'day', optional: true },
    paper,
  },
  GRADE: {
    grade: oneOf('职级', 'Grade', grades),
    paper,
  },
  REGISTRATION: {
    way: oneOf('进入方式', 'Came in by', {
      RECRUITED: say('录用', 'Recruitment'),
      TRANSFERRED: say('调任', 'Transfer from outside'),
      EXCHANGED: say('转任', 'Exchange'),
      OTHER: say('其他', 'Otherwise'),
    }),
    paper,
  },
  EDUCATION: {
    way: oneOf('教育类别', 'Kind', { FULL_TIME: say('全日制教育', 'Full time'), IN_SERVICE: say('在职教育', 'In service') }),
    education: text('学历', 'Education'),
    degree: text('学位', 'Degree', optional),
    school: text('毕业院校系及专业', 'School and subject'),
  },
  ASSESSMENT: {
    of: oneOf('考核类别', 'Kind', { YEAR: say('年度考核', 'Of a year'), TERM: say('任期考核', 'Of a term') }),
    year: { words: say('年度', 'Year'), type: 'year' },
    outcome: oneOf('等次', 'Outcome', {
      EXCELLENT: say('优秀', 'Excellent'),
      COMPETENT: say('称职', 'Competent'),
      BASIC: say('基本称职', 'Basically competent'),
      UNFIT: say('不称职', 'Not competent'),
      UNDETERMINED: say('不定等次', 'No outcome'),
    }),
  },
  REWARD: { name: text('奖励名称', 'Reward'), by: text('批准机关', 'Given by') },
  SANCTION: {
    sanction: oneOf('处分', 'Sanction', {
      WARNING: say('警告', 'Warning'),
      DEMERIT: say('记过', 'Demerit'),
      GRAVE_DEMERIT: say('记大过', 'Grave demerit'),
      DEMOTION: say('降级', 'Demotion'),
      REMOVAL: say('撤职', 'Removal'),
    }),
    by: text('批准机关', 'Imposed by'),
    reason: text('事由', 'Reason', optional),
  },
  KIN: {
    relation: text('称谓', 'Relation'),
    name: text('姓名', 'Name'),
    bornOn: past('出生日期', 'Born on', optional),
    politics: text('政治面貌', 'Political status', optional),
    work: text('工作单位及职务', 'Unit and office', optional),
  },
  TRAVEL: { to: text('前往国家或地区', 'Where to'), reason: text('事由', 'Why') },
  CERTIFICATE: {
    document: oneOf('证件', 'Document', {
      PASSPORT: say('普通护照', 'Passport'),
      HONG_KONG_MACAO: say('往来港澳通行证', 'Permit for Hong Kong and Macao'),
      TAIWAN: say('往来台湾通行证', 'Permit for Taiwan'),
    }),
    number: text('证件号码', 'Number'),
  },
  TALK: { with: text('谈话人', 'Held by'), about: text('谈话要点（涉密内容不要写）', 'What was said; nothing that is classified') },
  LETTER: {
    what: oneOf('类别', 'Kind', {
      LETTER: say('信访反映', 'Letter'),
      REMINDER: say('提醒', 'Reminder'),
      INQUIRY: say('函询', 'Written inquiry'),
      ADMONITION: say('诫勉', 'Admonition'),
    }),
    about: text('事项（涉密内容不要写）', 'What about; nothing that is classified'),
    finding: text('结论', 'Finding', optional),
  },
}
