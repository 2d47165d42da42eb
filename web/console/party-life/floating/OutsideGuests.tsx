/** Floating members whose home branch is not on the platform (外地流入党员). */
import { WorkAreaPage } from '../../core/cases/WorkAreaPage.tsx'

export function OutsideGuests() {
  return <WorkAreaPage only="floating-in" />
}
