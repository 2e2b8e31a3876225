<!DOCTYPE safe [
<!ATTLIST safe a CDATA 'x'>
]>
<safe/>
