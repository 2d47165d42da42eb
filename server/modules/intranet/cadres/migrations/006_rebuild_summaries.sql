-- The roster's rows hold derived text, such as 无 for a file without rewards. The next search rebuilds them.
update cadres.summary set valid_until = null;
