import '../../shared/public-services/reports/translations.ts'

export { HomeReports } from '../public-services/reports/MyReportList.tsx'
export { NearbyPage } from '../public-services/reports/NearbyPage.tsx'
export { AssignedReportsPage } from '../public-services/reports/AssignedReportsPage.tsx'
export { ReportPage } from '../public-services/reports/ReportPage.tsx'
