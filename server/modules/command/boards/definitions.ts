/** What each board shows. A viewer gets the first eight figures and the first four charts that they may see. */
import type { BoardCentre } from '#contract/command/boardCentres'
import type { BoardKey } from '#contract/command/boards'
import { readAssessmentCentre } from './centres/assessment.ts'
import { readEducationCentre } from './centres/education.ts'
import { readGovernanceCentre } from './centres/governance.ts'
import { readPartyCentre } from './centres/party.ts'
import { assessmentCharts, assessmentFigures } from './widgets/assessment.ts'
import * as governance from './widgets/governance.ts'
import * as incidents from './widgets/incidents.ts'
import * as party from './widgets/party.ts'
import { questionChart, questionFigures } from './widgets/questions.ts'
import * as services from './widgets/services.ts'
import { type ChartWidget, type FigureWidget, partyPage, type Source } from './widgets/widget.ts'

interface BoardDefinition {
  needs: 'party' | 'area'
  figures: readonly FigureWidget[]
  charts: readonly ChartWidget[]
  /** By default the centre is the map. */
  centre?: (source: Source) => Promise<BoardCentre>
}

const memberAges = questionChart({ zh: '党员年龄结构', en: 'Members by age' }, 'BAR', 'members', 'members', 'age')

export const definitions: Record<Exclude<BoardKey, 'analyses'>, BoardDefinition> = {
  overview: {
    needs: 'area',
    figures: [
      party.members,
      party.organisations,
      party.requiredMeetings,
      party.themeDays,
      services.stations,
      services.serviceItems,
      services.casesCompleted,
      services.moneySaved,
      services.casesOpen,
      governance.reportsReceived,
      incidents.incidentsOpen,
      incidents.warningsActive,
    ],
    charts: [
      party.meetingsTrend,
      memberAges,
      services.casesTrend,
      governance.reportCategories,
      governance.reportsTrend,
      incidents.incidentsTrend,
    ],
  },
  party: {
    needs: 'party',
    centre: readPartyCentre,
    figures: [
      party.members,
      party.branches,
      ...questionFigures('admission', ['admitted'], (source, { from, until }) =>
        partyPage(source, 'read:member', `/members?joinedFrom=${from}&joinedUntil=${until}`),
      ),
      ...questionFigures('floating', ['floating'], (source) => partyPage(source, 'read:floating', '/floating?side=OUT')),
      party.requiredMeetings,
      party.themeDays,
      party.meetings,
      party.attendanceRate,
    ],
    charts: [
      party.meetingsTrend,
      party.meetingKinds,
      memberAges,
      questionChart({ zh: '党员学历结构', en: 'Members by education' }, 'PIE', 'members', 'members', 'education'),
    ],
  },
  command: {
    needs: 'area',
    figures: [
      incidents.incidentsOpen,
      incidents.incidentsOverdue,
      incidents.warningsActive,
      incidents.incidentsReceived,
      incidents.incidentsClosed,
      incidents.timeToAcknowledge,
      incidents.timeToClose,
    ],
    charts: [incidents.incidentsByLevel, incidents.incidentsBySource, incidents.incidentsTrend, incidents.incidentsByRegion],
  },
  governance: {
    needs: 'area',
    centre: readGovernanceCentre,
    figures: [
      governance.reportsReceived,
      governance.reportsOpen,
      governance.reportsLate,
      governance.reportsRepeated,
      ...governance.reportRates,
      governance.communityOpen,
    ],
    charts: [governance.reportsTrend, governance.reportCategories, governance.communityTrend, governance.closingTrend],
  },
  services: {
    needs: 'area',
    figures: [
      services.casesOpened,
      services.casesClosed,
      services.casesOpen,
      services.casesLate,
      services.stations,
      services.serviceItems,
      services.casesCompleted,
      services.moneySaved,
    ],
    charts: [
      services.casesTrend,
      questionChart({ zh: '办件类别', en: 'Cases by category' }, 'PIE', 'services', 'opened', 'category'),
      services.savingsTrend,
      questionChart({ zh: '办理时长', en: 'Days to close a case' }, 'LINE', 'services', 'averageDays', 'month'),
    ],
  },
  education: {
    needs: 'party',
    centre: readEducationCentre,
    figures: [
      party.lectures,
      ...questionFigures('education', ['attendances', 'learners', 'hours', 'hoursPerLearner'], (source) =>
        partyPage(source, 'read:member', '/study?view=ledger'),
      ),
      party.terminals,
      party.terminalsOnline,
    ],
    charts: [
      questionChart({ zh: '参学趋势', en: 'Attendances by month' }, 'LINE', 'education', 'attendances', 'month'),
      questionChart({ zh: '学习形式', en: 'Forms of study' }, 'PIE', 'education', 'attendances', 'form'),
      party.lecturesTrend,
      questionChart({ zh: '各领域学时', en: 'Hours by sector' }, 'BAR', 'education', 'hours', 'sector'),
    ],
  },
  assessment: { needs: 'party', centre: readAssessmentCentre, figures: assessmentFigures, charts: assessmentCharts },
}
