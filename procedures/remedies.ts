/** What to do about a wrong step that cannot be voided. Procedures name these in `voiding`. */
import { say } from './engine/procedure.ts'

export const remedies = {
  serviceStep: say(
    '回避和发证后的笔误更正不能撤销。证照上的文字仍有误的，请再次更正。',
    'A recusal, or a correction of an issued certificate, cannot be voided. If it still has a typo, correct it again.',
  ),
  imported: say('历史办件来自导入的表格，请撤销该次导入后重新导入。', 'This case was imported. Undo the import, and import it again.'),
  ledger: say(
    '录错了人或日期的，请在支部的“变动记录”中撤销或更正；尚未办结的，请撤回后重新提交。',
    'Void or correct the entry under the branch’s “Member changes”. If the case is open, withdraw it and submit it again.',
  ),
  decided: say(
    '该决定须按本事项的程序变更：尚未办结的，请退回或撤回；已办结的，请重新提交。',
    'This decision changes only by its own procedure. Return or withdraw an open case, or submit a new one.',
  ),
  booking: say(
    '名额或时段可能已给他人。请改期或取消，再重新预约。',
    'The place may have gone to another. Change or cancel the booking, and book again.',
  ),
  published: say(
    '内容已发布或已送审，请撤下或退回，更正后重新提交。',
    'The content is published or under review. Recall or return it, correct it and submit it again.',
  ),
  answered: say(
    '答复已送达对方，不能收回。请补充说明、退回重办或重新提交。',
    'The other party has this answer. Add an explanation, return the case for rework, or submit a new one.',
  ),
  dutyLog: say(
    '值守和处置记录是事后复盘的依据，不能撤销。请在续报或下一次交接中写明。',
    'The duty log is the basis of the later review. State the correction in the next report or handover.',
  ),
  noOfficeStep: say('该事项由本人填报，有误的请修改或重新提交。', 'People enter this themselves. Change it, or submit it again.'),
  personnelFile: say(
    '该步骤已公示或记入人员信息。请按程序撤回或另行办理任免，并在人员信息中更正。',
    'This step is published or is in the person’s file. Withdraw it or make a new decision, and correct the file.',
  ),
  enrolment: say(
    '名额可能已递补。请在班次的学员名单中重新录取、退出或更正结业结果。',
    'The place may have gone to another. Admit, remove or correct the result in the class’s list.',
  ),
} as const
