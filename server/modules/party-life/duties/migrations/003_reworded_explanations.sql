-- Each duty stores its explanation. The hourly job recomputes them in the current wording.
update duties.outlook set look_again_on = '2020-01-01';
